package dev.plumb.tool.convert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.tool.convert.Code.ValueKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Generates the table of translations in the documentation with {@code -Dplumb.record=true}. */
class TranslationTableTest {

  private static final Path PAGE = Path.of("docs/reference/ansible-reference.md");
  private static final String HEAD = "| Jinja2 | FreeMarker |\n| --- | --- |\n";

  private static final Map<String, ValueKind> TYPES =
      Map.of(
          "a", ValueKind.BOOL,
          "b", ValueKind.BOOL,
          "list", ValueKind.LIST,
          "text", ValueKind.TEXT,
          "map", ValueKind.MAPPING);

  private static final List<String> TEMPLATES =
      List.of(
          "{{ name }}",
          "{% if a %}yes{% elif b %}or{% else %}no{% endif %}",
          "{% for x in list %}{{ x }}{% endfor %}",
          "{% for x in list if x.on %}{{ x.name }}{% endfor %}",
          "{% for key, value in map.items() %}{{ key }}{% endfor %}",
          "{# remark #}",
          "{% set _ = list.append(x) %}",
          "{% macro line(x) %}{{ x }}{% endmacro %}{{ line('a') }}");

  private static final List<String> EXPRESSIONS =
      List.of(
          "x is defined",
          "x | default('a')",
          "x.y.z | default('a')",
          "x | default(omit)",
          "x | bool",
          "text | upper",
          "text ~ 'a'",
          "list | join(',')",
          "list | length",
          "list | map(attribute='n') | list",
          "list | selectattr('n', 'equalto', 1) | first",
          "list | sort | unique",
          "'a' in list",
          "'a' in map",
          "a and b or not a",
          "text if a else 'b'",
          "hostvars[h].ip",
          "lookup('env', 'HOME')",
          "lookup('file', 'f')",
          "map | combine({'k': 1})",
          "map | dict2items",
          "text | hash('sha1')",
          "text | regex_replace('a', 'b')",
          "text is match('a')",
          "x is version('2', '>=')",
          "'{}:{}'.format(x, y)",
          "'%s:%s' % (x, y)",
          "net | ansible.utils.ipaddr('netmask')",
          "result is changed");

  private static String row(String jinja, String translation) {
    return "| `%s` | `%s` |".formatted(cell(jinja), cell(translation.strip()));
  }

  private static String cell(String text) {
    return text.replace("|", "\\|");
  }

  @Test
  void isInTheDocumentation() throws IOException {
    String table =
        TEMPLATES.stream()
                .map(each -> row(each, new TemplateTranslator(TYPES).translate(each)))
                .collect(Collectors.joining("\n", HEAD, "\n"))
            + EXPRESSIONS.stream()
                .map(
                    each ->
                        row(
                            each,
                            new ExpressionTranslator(TYPES, new Conditions(), '\'')
                                .translate(each)
                                .text()))
                .collect(Collectors.joining("\n", "", "\n"));
    String page = Files.readString(PAGE);
    int start = page.indexOf(HEAD);
    int end = page.indexOf("\n\n", start) + 1;
    if (Boolean.getBoolean("plumb.record")) {
      Files.writeString(PAGE, page.substring(0, start) + table + page.substring(end));
      return;
    }
    assertThat(page.substring(start, end))
        .as("Record the table with -Dplumb.record=true")
        .isEqualTo(table);
  }
}
