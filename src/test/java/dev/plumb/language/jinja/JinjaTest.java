package dev.plumb.language.jinja;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.template.Scope;
import dev.plumb.language.template.Templates;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JinjaTest {

  /** Computed by Python's library bcrypt. */
  private static final String BCRYPT =
      "$2b$04$123456789012345678901u5yLyHIE2JetWU67zG7qvtusQ2KIZhAa";

  private static final Path CASES = Path.of("src/test/resources/jinja");

  private final ControllerAccess controller = JinjaCases.controller();
  private final Templates templates = new Templates(controller);
  private final Map<String, Value> variables = new HashMap<>();
  private final Scope scope = JinjaCases.scope(variables, CASES.toString());

  @TempDir Path folder;

  private void define(String yaml, Language language) {
    variables.putAll(((Value.Entries) JinjaCases.yaml(yaml, language)).map());
  }

  private static Value.Text jinja(String text) {
    return Value.written(
        text, Place.of(new SourceText("site.yml", text).in(Language.JINJA2), 1, 1));
  }

  @Test
  void yieldsEachItemOfADefaultOfCsvfile() {
    assertThat(render("{{ lookup('csvfile', 'k', file='elements.csv', default=['x', 'y']) }}"))
        .isEqualTo("x,y");
  }

  private String render(String text) {
    return templates.render(jinja(text), scope).toString();
  }

  private static Diagnostic problem(Runnable work) {
    return catchThrowableOfType(BadInputException.class, work::run).diagnostics().getFirst();
  }

  /** {@code system-tests/ansible/jinja own --record} writes the answers. */
  @Test
  void answersAsAnsibleDoes() throws IOException {
    define(Files.readString(CASES.resolve("variables.yml")), Language.JINJA2);
    List<String> recorded = Files.readAllLines(CASES.resolve("answers.jsonl"));
    SoftAssertions all = new SoftAssertions();

    for (String line : recorded) {
      Value.Entries wanted = JsonReader.readObject(line).orElseThrow();
      Value.Entries found = JinjaCases.answer(templates, wanted, scope);
      all.assertThat(found.get("value").map(JsonWriter::write))
          .as("%s: %s", JinjaCases.field(wanted, "text"), found)
          .isEqualTo(wanted.get("value").map(JsonWriter::write));
    }

    all.assertAll();
    assertThat(recorded).hasSizeGreaterThan(150);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          {{ missing is none or missing is mapping }}; false
          {{ range(2) }}; [0, 1]
          {{ ['a' if false, 'b'] }}; [, b]
          {{ lookup('first_found', 'note.txt') | basename }}; note.txt
          {{ [{'n': 2}, {'n': 1}] | json_query('[sum([].n), sort_by(@, &n)[0].n]') }}; [3, 1]
          {% for i in range(9) %}{% if i == 1 %}{% continue %}{% elif i > 2 %}{% break %}{% endif %}{{ i }}{% endfor %}; 02
          {% set l = [] %}{% do l.append(1) %}{{ l }}; [1]
          """)
  void acceptsMoreThanAnsibleDoes(String template, String result) {
    assertThat(render(template)).isEqualTo(result);
  }

  @Test
  void hashesWithBcrypt() {
    assertThat(render("{{ 'pw' | password_hash('blowfish', '123456789012345678901u', rounds=4) }}"))
        .isEqualTo(BCRYPT);
  }

  @Test
  void rendersEachValueInTheLanguageOfItsFile() {
    define("port: 80\nown: '${port + 1} {{.Names}}'\nback: '<${theirs}>'", Language.FREEMARKER);
    define("theirs: '{{ own | upper }} ${HOME}'\nlost: '{{ missing }}'", Language.JINJA2);

    assertThat(render("{{ back }}")).isEqualTo("<81 {{.NAMES}} ${HOME}>");
    assertThat(templates.render(JinjaCases.yaml("${lost!'default'}", Language.FREEMARKER), scope))
        .hasToString("default");
  }

  @Test
  void leavesOutWhatIsOmitted() {
    Value given =
        JinjaCases.yaml(
            "{a: '{{ omit }}', b: [1, '{{ x | default(omit) }}'], c: '{{ none }}'}",
            Language.JINJA2);

    assertThat(templates.render(given, scope)).hasToString("{b: [1], c: null}");
  }

  @Test
  void insertsOnlyWrittenStringsIntoConditions() {
    define("name: port\nport: 80\nrules: [port > 1, port > 99]", Language.JINJA2);
    // A fact has the place of the task that computed it.
    variables.put(
        "output", new Value.Text("port > 1", false, jinja("{{ result.stdout }}").place()));
    variables.put("braces", Value.text("{{ port }}"));

    assertThat(templates.holds(jinja("{{ name }} == 80 and {{ port }} > 1"), scope)).isTrue();
    assertThat(templates.holds(jinja("{{ name }}_x is defined"), scope)).isFalse();
    assertThat(templates.asserts(jinja("{{ rules }}"), scope)).isFalse();
    assertThat(render("{{ braces }} {{ lookup('list', braces) }}"))
        .isEqualTo("{{ port }} {{ port }}");
    for (String condition : List.of("{{ output }}", "{{ output }} and true")) {
      assertThat(problem(() -> templates.holds(jinja(condition), scope)).detail())
          .startsWith("A template inserts a computed string");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "later | default(1)",
        "result.rc is defined",
        "result | length",
        "[later] | json_query('[0]')",
        "indirect | d"
      })
  void neverGuessesAnUnknownValue(String expression) {
    variables.put("later", new Value.Unknown("it is registered later", Place.NONE));
    variables.put("result", new Value.Entries(Map.of(), Map.of(), true, Place.NONE));
    define("indirect: '{{ later }}'", Language.JINJA2);

    assertThatThrownBy(() -> render("{{ " + expression + " }}"))
        .isInstanceOf(UnknownValueException.class);
  }

  @Test
  void masksWhatIsMadeOfASecret() {
    define("db: {password: correct-horse}", Language.JINJA2);

    String made =
        render("{{ db.password }} {{ db.password | hash }} {{ db.password.replace('r', 'x') }}");

    assertThat(controller.redaction().mask(made)).isEqualTo("******** ******** ********");
  }

  @Test
  void placesErrorsInTheFileOfTheUser() throws IOException {
    define("port: 80\nurl: >\n  {{ port }}\n  and {{ prot }}", Language.JINJA2);
    Path part = Files.writeString(folder.resolve("part.j2"), "a\r\n  {{ port | join }}\r\n");

    Diagnostic undefined = problem(() -> render("{{ url | upper }}"));
    Diagnostic included = problem(() -> render("{% include '" + part + "' %}"));

    assertThat(undefined.place()).hasToString("site.yml:4:10");
    assertThat(undefined.detail())
        .startsWith("The variable 'prot' is undefined.\nDid you mean \"port\"?");
    assertThat(included.place()).hasToString(part + ":2:13");
    assertThat(included.detail())
        .isEqualTo(
            "The filter \"join\" failed. The value must be a list, a mapping or a string, but is of type int.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{% set n = namespace(s='x') %}{% for i in range(99) %}{% set n.s = n.s ~ n.s %}{% endfor %}",
        "{% set l = [1] %}{% for i in range(99) %}{% set _ = l.extend(l) %}{% endfor %}",
        "{{ ('x' * 10 ** 9) | default('') }}",
        "{{ range(10 ** 9) | list }}",
        "{{ 9 ** (9 ** 9) }}",
        "{{ '%999999999s' % 1 }}",
        "{% macro m() %}{{ m() }}{% endmacro %}{{ m() }}",
        "{% set l = [] %}{% set _ = l.append(l) %}{{ l }}"
      })
  void endsAtItsLimits(String template) {
    assertThat(problem(() -> render(template)).summary()).isEqualTo("Template too large");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'pipe', 'true'",
        "'lines', 'true'",
        "'file', 'a'",
        "'url', 'http://127.0.0.1:1/'",
        "'password', 'a'"
      })
  void reachesNothingWithoutAccess(String lookup) {
    assertThat(
            problem(() -> new Templates().render(jinja("{{ lookup(" + lookup + ") }}"), scope))
                .detail())
        .endsWith("not available here.");
  }

  @Test
  void keepsAGeneratedPasswordAndItsSalt() throws IOException {
    Path file = folder.resolve("secrets/db");
    String hashed =
        "{{ lookup('password', '" + file + " chars=digits length=12 encrypt=md5_crypt') }}";

    String first = render(hashed);

    assertThat(render(hashed)).isEqualTo(first).startsWith("$1$");
    assertThat(Files.readString(file))
        .matches("\\d{12} salt=\\S{8}\n")
        .startsWith(render("{{ lookup('password', '" + file + "') }} "));
  }

  @Test
  void readsAUrl() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/keys",
        exchange -> {
          byte[] body =
              ("a\n" + exchange.getRequestHeaders().getFirst("X-Token"))
                  .getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    try {
      String base = "http://127.0.0.1:" + server.getAddress().getPort();

      assertThat(
              render("{{ q('url', '" + base + "/keys', headers={'X-Token': 't'}, timeout=120) }}"))
          .isEqualTo("[a, t]");
      assertThat(problem(() -> render("{{ q('url', '" + base + "/no', timeout=120) }}")).detail())
          .endsWith("the server answered with status 404.");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void readsTheOptionsOfATemplateFromItsTask() {
    SourceText file =
        new SourceText("a.j2", "  {% if true %}\n[[ template_destpath ]] {{ a }}\n  {% endif %}\n");
    Value.Entries args =
        (Value.Entries)
            JinjaCases.yaml(
                "{dest: '/etc/{{ 1 }}', lstrip_blocks: yes, variable_start_string: '[[', variable_end_string: ']]'}",
                Language.JINJA2);

    assertThat(templates.renderFile("a.j2", file.in(Language.JINJA2), args, scope))
        .isEqualTo("/etc/1 {{ a }}\n");
    assertThat(problem(() -> templates.renderFile("a.j2", file, args, scope)).detail())
        .isEqualTo(
            "\"lstrip_blocks\" is an option of Jinja2, but this template is FreeMarker. Remove it.");
  }

  @Test
  void skipsUndefinedNamesInALoopOverTheFirstFile() {
    Value terms = JinjaCases.yaml("[{files: ['{{ missing }}.j2', part.j2]}]", Language.JINJA2);

    assertThat(templates.lookup("first_found", terms, "templates", scope))
        .containsExactly(
            Value.text(CASES.resolve("templates/part.j2").toAbsolutePath().toString()));
  }

  @Test
  void asksPluginsOnlyForOtherNames() {
    Templates extended =
        templates.with((kind, name, args, named) ->
            Optional.of(Value.text(kind.word() + " " + name + args + named)));

    assertThat(extended.render(jinja("{{ 'a' | upper | my.own.twice(2, by=3) }}"), scope))
        .hasToString("filter my.own.twice[A, 2]{by=3}");
  }

  @Test
  void answersQuestionsWithoutRendering() {
    Value.Text text =
        jinja(
            "{% include 'a.j2' %}{% for u in users %}{{ u.name | uper ~ loop.index ~ q('env', key) }}{% endfor %}");

    assertThat(templates.usage(text, false).variables()).containsOnlyKeys("users", "key");
    assertThat(templates.usage(text, false).templates()).containsExactly("a.j2");
    assertThat(templates.check(text))
        .map(Diagnostic::detail)
        .containsExactly("There is no filter \"uper\".\nDid you mean \"upper\"?");
    assertThat(templates.checkExpression(jinja("a == == b")))
        .map(problem -> problem.place().toString())
        .containsExactly("site.yml:1:6");
  }
}
