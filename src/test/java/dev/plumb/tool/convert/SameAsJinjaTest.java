package dev.plumb.tool.convert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.cli.run.LocalControllerAccess;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.template.Scope;
import dev.plumb.language.template.Templates;
import dev.plumb.process.TestEnvironments;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Evaluates the originals with Ansible and the translations with plumb, and compares them. The
 * addresses need {@code python3-netaddr}, {@code json_query} needs {@code python3-jmespath}.
 */
class SameAsJinjaTest {

  private static final Path FOLDER = Path.of("src/test/resources/convert");
  private static final Pattern TYPE = Pattern.compile("\\$(text|list|map|num|bool|any)\\b");

  private static final Value.Entries VARIABLES =
      (Value.Entries)
          YamlReader.readFile(
                  FOLDER.resolve("variables.yml"), "variables", Place.NONE, new Diagnostics())
              .orElseThrow();

  private static final Map<String, Code.ValueKind> TYPES =
      Map.of(
          "a_bool",
          Code.ValueKind.BOOL,
          "a_text",
          Code.ValueKind.TEXT,
          "a_list",
          Code.ValueKind.LIST);

  private static final Scope SCOPE =
      new Scope() {
        @Override
        public Optional<Value> lookup(String name) {
          return VARIABLES.get(name);
        }

        @Override
        public Set<String> names() {
          return VARIABLES.map().keySet();
        }
      };

  private static final ControllerAccess CONTROLLER =
      new LocalControllerAccess(
          TestEnvironments.of(
              new PrintStream(OutputStream.nullOutputStream()),
              new PrintStream(OutputStream.nullOutputStream()),
              false,
              Map.of(),
              Path.of("."),
              Optional.empty()));

  /** The expressions, with each variable of the type that a placeholder names. */
  private static List<String> expressions() throws IOException {
    List<String> all = new ArrayList<>();
    for (String line : Files.readAllLines(FOLDER.resolve("expressions.txt"))) {
      if (!line.startsWith("#")) {
        expand(line, all);
      }
    }
    return all;
  }

  private static void expand(String line, List<String> all) {
    Matcher type = TYPE.matcher(line);
    if (!type.find()) {
      all.add(line);
      return;
    }
    for (String name : VARIABLES.map().keySet()) {
      if (name.matches("\\w_" + type.group(1).replace("any", "\\w+"))) {
        expand(line.substring(0, type.start()) + name + line.substring(type.end()), all);
      }
    }
  }

  /**
   * Returns what Ansible makes of templates. Without Ansible, these are the recorded answers;
   * {@code -Dplumb.record=true} records them.
   */
  private static List<Value> ansible(String name, List<String> templates) throws IOException {
    Path file = FOLDER.resolve(name + ".json");
    String digest = Value.texts(templates).hashCode() + " " + VARIABLES.hashCode();
    List<Value> answers = ask(templates);
    if (answers.isEmpty()) {
      List<String> lines = Files.readAllLines(file);
      assertThat(lines.getFirst())
          .as("%s is for other templates. Install Ansible with passlib and record it.", file)
          .isEqualTo(digest);
      return lines.stream().skip(1).map(line -> JsonReader.read(line).orElseThrow()).toList();
    }
    if (Boolean.getBoolean("plumb.record")) {
      List<String> lines = new ArrayList<>(List.of(digest));
      answers.forEach(answer ->
          lines.add(
              JsonWriter.write(
                  ((Value.Entries) answer).get("text").isPresent()
                      ? answer
                      : Value.map(Map.of()))));
      Files.write(file, lines);
    }
    return answers;
  }

  private static List<Value> ask(List<String> templates) throws IOException {
    if (!Files.isExecutable(Path.of("/usr/bin/python3"))) {
      return List.of();
    }
    Map<String, Value> request = new LinkedHashMap<>();
    request.put("variables", VARIABLES);
    request.put("templates", Value.texts(templates));
    Process python =
        new ProcessBuilder("/usr/bin/python3", FOLDER.resolve("evaluate.py").toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    Thread.ofVirtual()
        .start(() -> {
          try (OutputStream in = python.getOutputStream()) {
            in.write(JsonWriter.write(Value.map(request)).getBytes(StandardCharsets.UTF_8));
          } catch (IOException _) {
            // Python ended early: there is no answer.
            return;
          }
        });
    String answer = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return JsonReader.read(answer).map(list -> ((Value.Items) list).list()).orElse(List.of());
  }

  private static Optional<String> plumb(String template) {
    Templates templates = new Templates(CONTROLLER);
    try {
      return Optional.of(templates.renderFile(new SourceText("t", template), SCOPE));
    } catch (BadInputException _) {
      return Optional.empty();
    }
  }

  @Test
  void expressionsHaveTheValueThatTheReportStates() throws IOException {
    List<String> expressions = expressions();
    List<Value> answers =
        ansible(
            "expressions",
            expressions.stream().map(each -> "{{ (" + each + ") | to_json }}").toList());
    List<String> wrong = new ArrayList<>();
    int same = 0;
    for (int i = 0; i < expressions.size(); i++) {
      Optional<Value> expected = ((Value.Entries) answers.get(i)).get("text");
      Conditions conditions = new Conditions();
      String code;
      try {
        code =
            new ExpressionTranslator(Map.of(), conditions, '\'')
                .translate(expressions.get(i))
                .text();
      } catch (Untranslatable _) {
        continue;
      }
      Optional<String> actual = plumb("${to_json(" + code + ")}");
      if (expected.isEmpty() || actual.isEmpty()) {
        continue;
      }
      if (expected.get().toString().equals(actual.get())) {
        same++;
      } else if (conditions.all().isEmpty()) {
        wrong.add(
            expressions.get(i)
                + "  ->  "
                + code
                + "\n    Ansible: "
                + expected.get()
                + "\n    plumb:   "
                + actual.get());
      }
    }
    assertThat(wrong).as("%d of %d are the same", same, expressions.size()).isEmpty();
    assertThat(same).isGreaterThan(expressions.size() * 6 / 10);
  }

  /** Whatever 56 public repositories use at least ten times. */
  @ParameterizedTest
  @CsvSource({
    "'\\|\\s*(ansible\\.utils\\.)?%s\\b', abs b64decode b64encode basename bool capitalize combine"
        + " comment count d default dict2items dictsort difference dirname first flatten float format"
        + " from_json from_yaml hash indent int intersect ipaddr ipv6 ipwrap join json_query last"
        + " length list lower map max min product quote random regex_escape regex_replace"
        + " regex_search reject rejectattr replace round select selectattr sort split splitext string"
        + " subelements sum ternary to_json to_nice_json to_nice_yaml to_uuid to_yaml trim"
        + " type_debug union unique upper urlencode urlsplit zip",
    "'is (not )?%s\\b', changed defined failed iterable mapping match none search string succeeded"
        + " success truthy undefined version",
    "'lookup\\(.%s.,', env file first_found password pipe template vars",
    "'\\b%s\\b', omit ansible_managed inventory_dir varnames namespace append update",
    "'%%[-+]?\\s*%s\\b', if elif else for set macro raw block endset"
  })
  void coversWhatPublicRolesUse(String pattern, String names) throws IOException {
    String corpus =
        Files.readString(FOLDER.resolve("expressions.txt"))
            + Files.readString(FOLDER.resolve("templates.txt"));
    assertThat(names.split(" "))
        .allSatisfy(name -> assertThat(corpus).containsPattern(pattern.formatted(name)));
    assertThat(expressions()).hasSizeGreaterThan(2000);
    assertThat(Files.readString(FOLDER.resolve("templates.txt")).split("(?m)^----\\n"))
        .hasSizeGreaterThan(150);
  }

  /** Tags in every position of a line, with every mark for white space. */
  private static List<String> templates() throws IOException {
    List<String> all =
        new ArrayList<>(
            List.of(Files.readString(FOLDER.resolve("templates.txt")).split("(?m)^----\\n")));
    for (String open : List.of("{%", "{%-", "{%+")) {
      for (String close : List.of("%}", "-%}", "+%}")) {
        for (String before : List.of("", "  ", "x ", "x\n", "x\n\n  ")) {
          for (String after : List.of("", " ", "\n", "\n\n", " \n  ", " y\n")) {
            all.add(
                "%s%s if a_bool %s%sin%s%s endif %s%s"
                    .formatted(before, open, close, after, before, open, close, after));
          }
        }
      }
    }
    return all;
  }

  @Test
  void templatesWriteTheTextThatTheReportStates() throws IOException {
    List<String> templates = templates();
    List<Value> answers = ansible("templates", templates);
    List<String> wrong = new ArrayList<>();
    int same = 0;
    for (int i = 0; i < templates.size(); i++) {
      Optional<Value> expected = ((Value.Entries) answers.get(i)).get("text");
      TemplateTranslator translator = new TemplateTranslator(TYPES);
      String code = translator.translate(templates.get(i));
      Optional<String> actual = plumb(code);
      if (expected.map(Value::toString).equals(actual)) {
        same++;
      } else if (translator.results().stream()
          .allMatch(result -> result.verdict() != Finding.Verdict.NEEDS_YOU)) {
        wrong.add(
            templates.get(i)
                + "\n--> "
                + code
                + "\n--- Ansible: "
                + answers.get(i)
                + "\n--- plumb:   "
                + actual);
      }
    }
    assertThat(wrong).as("%d of %d are the same", same, templates.size()).isEmpty();
  }
}
