package dev.plumb.language.template;

import static org.assertj.core.api.Assertions.assertThat;

import freemarker.core.Environment;
import freemarker.core.FirstDirective;
import freemarker.core.Misreading;
import freemarker.core.Operands;
import freemarker.core.SquareBrackets;
import freemarker.core.TemplateGuard;
import freemarker.template.Configuration;
import freemarker.template.Template;
import freemarker.template.TemplateModel;
import java.io.StringReader;
import java.io.StringWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The classes that depend on what FreeMarker does not publish, without the rest of plumb. After an
 * update of FreeMarker, a failure here names the class to adapt.
 */
class FreeMarkerInternalsTest {

  private final Configuration configuration = new Configuration(Configuration.VERSION_2_3_34);
  private final Recorder recorder = new Recorder();

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ExistsExpression.exp             | <#if function??>yes<#else>no</#if>          | no
          DefaultToExpression.lho          | ${function!'none'}                          | none
          ParentheticalExpression.nested   | ${(function)!'none'}                        | none
          Dot.target                       | ${(function.key)!'none'}                    | none
          DynamicKeyName.target            | ${(function['key'])!'none'}                 | none
          DynamicKeyName.keyExpression     | ${ports[one]}                               | first
          BuiltIn.target                   | <#if function?has_content>yes<#else>no</#if> | no
          AddConcatExpression.left         | ${digit + one}                              | 8
          AddConcatExpression.right        | ${one + digit}                              | 8
          """)
  void replacesAnOperand(String field, String text, String expected) throws Exception {
    assertThat(render(text)).as(broken(Operands.class) + ": " + field).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DollarVariable.escapedExpression | ${digit}                          | inserted 7
          BuiltIn.target                   | ${one?c}                          | formatted one at 1:3
          MethodCall.target                | <#if list?seq_contains(2)></#if>  | 2 is not in list
          """)
  void observesAnOperand(String field, String text, String expected) throws Exception {
    render(text);

    assertThat(recorder.seen).as(broken(Operands.class) + ": " + field).containsOnlyOnce(expected);
  }

  @Test
  void keepsTheTextOfAnObservedExpression() throws Exception {
    String text = "${one + ports[one]?length}";

    assertThat(TemplateGuard.instrument(parse(text)).toString())
        .as("Adapt ObservedExpression to FreeMarker " + Configuration.getVersion())
        .isEqualTo(text);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <#list list as each></#list>             | step
          <#macro m></#macro><@m/>                 | call
          <#function f><#return 1></#function>${f()} | call
          ${(1..5)?join('')}                       | range 5
          <#assign a = 'abc'>.                     | assigned 3
          <#assign a = 1 b = 'abcd'>.              | assigned 4
          <#assign a>ab</#assign>.                 | assigned 2
          ${digit?left_pad(4)}                     | padding 4
          ${digit?rightPad(5)}                     | padding 5
          ${digit?matches('a+')?c}                 | search a+ in 7
          ${digit?replace('a+', '', 'r')}          | search a+ in 7
          ${digit?split('a+', 'r')?size}           | search a+ in 7
          ${digit?keep_after('a+', 'r')}           | search a+ in 7
          ${digit?keep_after_last('a+', 'r')}      | search a+ in 7
          ${digit?keep_before('a+', 'r')}          | search a+ in 7
          ${digit?keep_before_last('a+', 'r')}     | search a+ in 7
          """)
  void metersWork(String text, String expected) throws Exception {
    render(text);

    assertThat(recorder.seen).as(broken(TemplateGuard.class)).containsOnlyOnce(expected);
  }

  @Test
  void replacesTheClock() throws Exception {
    assertThat(render("${.now?long}")).as(broken(TemplateGuard.class)).isEqualTo("0");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          ${a!false && b}           ; DEFAULT_TAKES_CONDITION
          ${a!80 + 1}               ; DEFAULT_TAKES_CALCULATION
          ${a!b?then(1, 2)}         ; DEFAULT_TAKES_CALCULATION
          <#if a || b > 2>c</#if>   ; COMPARISON_ENDS_TAG
          <#assign a = b > 2>       ; COMPARISON_ENDS_TAG
          """)
  void findsAMisreading(String text, Misreading.Trap trap) throws Exception {
    assertThat(Misreading.in(parse(text)))
        .as(broken(Misreading.class))
        .extracting(Misreading::trap)
        .containsExactly(trap);
  }

  @Test
  void removesTheIndentationThatFreeMarkerKeeps() throws Exception {
    String text = "a\n  <#if true>\n  b\n  </#if>\n";
    Template template = parse(text);

    assertThat(render(text)).as(broken(FirstDirective.class)).isEqualTo("a\n    b\n");
    FirstDirective.unindent(template);
    assertThat(render(template)).as(broken(FirstDirective.class)).isEqualTo("a\n  b\n");
  }

  @Test
  void readsSquareBracketsAndReplacesText() throws Exception {
    SquareBrackets brackets = new SquareBrackets(_ -> true);
    configuration.setTemplateConfigurations(brackets);
    String text = "a[#if true]b[=digit]${c}[/#if]";
    Template template =
        new Template(
            "t", null, new StringReader(text), configuration, brackets.get("t", text), null);

    SquareBrackets.replaceText(template, literal -> literal.toUpperCase(Locale.ROOT));

    assertThat(render(template)).as(broken(SquareBrackets.class)).isEqualTo("AB7${C}");
  }

  @ParameterizedTest(name = "{0} + {1}")
  @CsvSource({"[1], [2]", "{\"a\": 1}, {\"b\": 2}"})
  void findsTheOperandsOfASum(String left, String right) throws Exception {
    Environment environment =
        parse("<#assign left = %s right = %s sum = left + right>".formatted(left, right))
            .createProcessingEnvironment(Map.of(), new StringWriter());
    environment.process();
    TemplateModel sum = environment.getVariable("sum");

    assertThat(Sums.left(sum)).as(broken(Sums.class)).isSameAs(environment.getVariable("left"));
    assertThat(Sums.right(sum)).as(broken(Sums.class)).isSameAs(environment.getVariable("right"));
  }

  private static String broken(Class<?> ours) {
    return "Adapt %s to FreeMarker %s".formatted(ours.getName(), Configuration.getVersion());
  }

  private Template parse(String text) throws Exception {
    TemplateGuard.install();
    return new Template("t", text, configuration);
  }

  private String render(String text) throws Exception {
    return render(parse(text));
  }

  private String render(Template template) throws Exception {
    Operands.GlobalFunction function = _ -> "";
    Map<String, Object> variables =
        Map.of(
            "function",
            function,
            "one",
            1,
            "digit",
            "7",
            "list",
            List.of(1),
            "ports",
            Map.of("1", "first"));
    StringWriter output = new StringWriter();
    Environment environment =
        TemplateGuard.instrument(template).createProcessingEnvironment(variables, output);
    TemplateGuard.meter(environment, recorder);
    TemplateGuard.time(environment, Instant.EPOCH);
    Operands.observe(environment, recorder);
    environment.process();
    return output.toString();
  }

  private static final class Recorder implements TemplateGuard.Meter, Operands.Observer {
    final List<String> seen = new ArrayList<>();

    @Override
    public void step() {
      seen.add("step");
    }

    @Override
    public void call() {
      seen.add("call");
    }

    @Override
    public void range(int size) {
      seen.add("range " + size);
    }

    @Override
    public void assigned(int length) {
      seen.add("assigned " + length);
    }

    @Override
    public void padding(long length) {
      seen.add("padding " + length);
    }

    @Override
    public void search(Pattern pattern, String text, boolean whole) {
      seen.add("search " + pattern + " in " + text);
    }

    @Override
    public Optional<Number> added(Operands.Operand operand, Operands.Operand other) {
      return operand.code().equals("digit") ? Optional.of(7) : Optional.empty();
    }

    @Override
    public void inserted(@Nullable TemplateModel value) {
      seen.add("inserted " + value);
    }

    @Override
    public Optional<String> formatted(Operands.Operand operand) {
      seen.add("formatted %s at %d:%d".formatted(operand.code(), operand.line(), operand.column()));
      return Optional.empty();
    }

    @Override
    public void notFound(Operands.Operand list, TemplateModel sought) {
      seen.add(sought + " is not in " + list.code());
    }
  }
}
