package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The limits of docs/reference/limits.md: up to each one input works, past it the error has a
 * location.
 */
@Tag("slow")
class LimitsTest {

  private static final String SLOW = "a".repeat(60) + "!";
  private static final int QUOTED = 100_000;

  @TempDir private Path folder;
  Project project;

  @BeforeEach
  void createProject() {
    project = new Project(folder);
    project.launcher.addAll(launcher(folder));
  }

  /** Returns the command that starts plumb; none for plumb within the test. */
  List<String> launcher(Path directory) {
    return List.of();
  }

  /** Examines the last command, which refused its input. */
  void assertRefusalWasCheap(Path directory) {}

  private static String lines(int count, IntFunction<String> line) {
    return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
  }

  void assertWorks(int status) {
    assertThat(status).as(this::output).isZero();
  }

  /** Returns both ends of the output: Maven cannot report a failure that quotes hundreds of MB. */
  private String output() {
    String all = project.output();
    return all.length() <= 2 * QUOTED
        ? all
        : all.substring(0, QUOTED) + "\n...\n" + all.substring(all.length() - QUOTED);
  }

  void assertRefused(int status, String... parts) {
    assertThat(output()).contains(parts);
    assertThat(project.output().contains("bug in plumb")).as(this::output).isFalse();
    assertThat(status).isIn(3, 5);
    assertRefusalWasCheap(folder);
  }

  private int withVariables(String yaml) {
    project.write("vars.yml", yaml);
    return project.run("check", "- debug:", "-e", "@vars.yml");
  }

  private int render(String template) {
    return project.run("check", "- debug:\n    msg: |-\n      " + template);
  }

  private int inventory(String ini) {
    return project.plumb("inventory", "host", "h0x0", "-i", project.write("hosts.ini", ini));
  }

  @Test
  @LimitRows("playbook, variables file")
  void readsAFileOf32MibWithOneValue() throws IOException {
    assertWorks(withVariables("v: " + "x".repeat((32 << 20) - 3)));

    try (RandomAccessFile file = new RandomAccessFile(project.path("vars.yml"), "rw")) {
      file.setLength((32 << 20) + 1);
    }
    assertRefused(
        project.run("check", "- debug:", "-e", "@vars.yml"), "vars.yml has more than 32 MiB");
  }

  @Test
  @LimitRows("nesting of YAML")
  void limitsTheDepthOfYaml() {
    assertWorks(withVariables("v: " + "[".repeat(99) + "]".repeat(99)));
    assertRefused(withVariables("v: " + "[".repeat(100) + "]".repeat(100)), "vars.yml:1:103");
  }

  @Test
  @LimitRows("values in one YAML")
  void limitsTheValuesOfYaml() {
    String thousand = "a: &a [" + "1,".repeat(999) + "]\n";
    assertWorks(withVariables(thousand + "b: [" + "*a,".repeat(998) + "]"));
    assertRefused(
        withVariables(thousand + "b: [" + "*a,".repeat(999) + "]"),
        "Too many values",
        "vars.yml:2:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"h[0:100000]", "h[0:9999]x[0:9999]", "[a:z][a:z][a:z][a:z][a:z][a:z]x"})
  @LimitRows("hosts of one name")
  void countsTheHostsOfRangesFirst(String name) {
    assertRefused(inventory(name), "hosts.ini:1:1", "at most 100000 hosts");
  }

  @Test
  @LimitRows({"hosts of one name", "hosts in all files"})
  void limitsTheHostsOfAnInventory() {
    String most = lines(5, i -> "[g" + i + "]\nh[0:999]x[0:99]");
    assertWorks(inventory(most));
    assertRefused(inventory(most + "more"), "hosts.ini:11:1", "Too many hosts");
  }

  @Test
  @LimitRows("nesting of groups")
  void limitsTheDepthOfGroups() {
    IntFunction<String> chain =
        n -> lines(n - 1, i -> "[g" + i + ":children]\ng" + (i + 1)) + "[g" + (n - 1) + "]\nh0x0";
    assertWorks(inventory(chain.apply(1000)));
    assertRefused(
        inventory(chain.apply(1001)), "\"g1000\" of the inventory is more than 1000 levels");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          loop: ${1..100001}                                    | no more than 100000 items
          loop: ${1..2000000000}                                | more than 5 million values
          with_sequence: end=100001                             | no more than 100000 items
          with_sequence: start=-9000000000000000000 end=9000000000000000000 | no more than 100000 items
          with_sequence: end=1 format=%0999999999d              | wider than 999 digits
          with_nested: ['${1..999}', '${1..999}', '${1..999}']  | no more than 100000 items
          """)
  @LimitRows("items of a loop")
  void countsTheItemsOfALoopFirst(String loop, String message) {
    assertRefused(project.run("check", "- debug:\n  " + loop), "site.yml:5:", message);
  }

  @Test
  @LimitRows("items of a loop")
  void preparesALoopOf100000Items() {
    // The play ends before the items run, but after they are rendered.
    assertWorks(
        project.run(
            "check", "- meta: end_play\n- debug:\n  with_nested: ['${1..1000}', '${1..100}']"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ${''?left_pad(N)?length}                                  | 16777216 | 16777217   | more than 16 million characters
          ${''?rightPad(N * 1)?length}                              | 1000     | 1999999999 | more than 16 million characters
          <#list 1..N as a><#list 1..999999 as b></#list></#list>.  | 30       | 31         | more than 30 million times
          <#function f n><#return (n < 1)?then(1, f(n - 1) + f(n - 1))></#function>${f(N)} | 10 | 99 | more than 30 million times
          ${(1..N)?seq_contains(0)}                                 | 5000000  | 5000001    | more than 5 million values
          <#assign a = [1]><#list 1..N as i><#assign a = [a, a, a]></#list>${flatten(a)?size} | 5 | 40 | more than 5 million values
          ${product(1..1000, 1..N)?size}                            | 1000     | 1001       | more than 1,000,000 combinations
          ${indent('a', N)}                                         | 100000   | 100001     | at most 100,000
          ${'1eN'?number > 0}${('1eN'?number + '')?length}          | 9999     | 999999999  | more than 10,000 digits
          """)
  @LimitRows({
    "text of a template",
    "rounds of loops",
    "values in one result",
    "combinations of",
    "widths and precisions",
    "exponent of a computed"
  })
  void limitsTheWorkOfATemplate(String template, String below, String past, String message) {
    assertWorks(render(template.replace("N", below)));
    assertRefused(render(template.replace("N", past)), "site.yml:6:", message);
  }

  @Test
  void limitsAnIncludedTemplate() {
    project.write("part.ftl", "${(1..2000000000)?join(',')}");

    assertRefused(render("<#include 'part.ftl'>"), "site.yml:6:", "more than 5 million values");
  }

  @ParameterizedTest
  @ValueSource(strings = {"['${X}', '${X}', '${X}']", "'${[X, X, X]}'"})
  @Tag("long")
  void limitsVariablesThatMultiplyEachOther(String triple) {
    project.write(
        "vars.yml",
        "v0: x\n" + lines(30, i -> "v" + (i + 1) + ": " + triple.replace("X", "v" + i)));
    String task = "- debug: {msg: '${to_json(vN)?length}'}";

    assertWorks(project.run("check", task.replace("N", "10"), "-e", "@vars.yml"));
    assertRefused(
        project.run("check", task.replace("N", "30"), "-e", "@vars.yml"),
        "site.yml:4:",
        "more than 5 million values");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "debug: {msg: \"${TEXT?matches('^(.*a){25}$')}\"}",
        "debug: {msg: \"${TEXT?replace('^(.*a){25}$', '', 'r')}\"}",
        "lineinfile: {path: '${playbook_dir}/text', regexp: '^(.*a){25}$', line: x}",
        "replace: {path: '${playbook_dir}/text', regexp: '^(.*a){25}$'}",
      })
  @Tag("long")
  void endsAPatternThatBacktracksWhereverItIsUsed(String task) {
    assertEnds(task);
  }

  @Test
  @LimitRows("steps of a regular")
  void endsAPatternThatBacktracks() {
    assertEnds("debug: {msg: \"${regex_search(TEXT, '^(.*a){25}$')}\"}");
  }

  private void assertEnds(String task) {
    project.write("text", SLOW + "\n");

    int status = project.run("check", "- " + task.replace("TEXT", "'" + SLOW + "'"));

    assertRefused(status, "site.yml:4:", "Pattern too slow");
  }

  @Test
  @LimitRows("password of")
  void limitsThePasswordOfAHash() {
    String hash = "${password_hash(''?left_pad(N), 'sha512', 'salt', 1000)}";

    assertWorks(render(hash.replace("N", "4096")));
    assertRefused(render(hash.replace("N", "4097")), "site.yml:6:", "at most 4096");
  }

  @Test
  @LimitRows("output of `pipe()`")
  void limitsTheOutputOfAProgram() {
    String output = "${pipe('head -c N /dev/zero | tr \"\\\\0\" x')?length}";

    assertWorks(render(output.replace("N", "" + (32 << 20))));
    assertRefused(render("${pipe('yes')}"), "site.yml:6:", "32 MiB");
  }

  @Test
  @LimitRows("nesting of JSON")
  void limitsTheDepthOfJson() {
    IntFunction<String> json =
        n -> "${from_json(''?left_pad(%d, '[') + ''?left_pad(%<d, ']'))?size}".formatted(n);

    assertWorks(render(json.apply(1000)));
    assertRefused(render(json.apply(1001)), "site.yml:6:");
  }

  @Test
  @LimitRows("saved plan")
  void limitsASavedPlan() throws IOException {
    int status = withSize("site.plan", (100 << 20) + 1, "plan", "show", project.path("site.plan"));

    assertThat(project.output()).contains("100 MiB");
    assertThat(status).isIn(5, 6);
    assertRefusalWasCheap(folder);
  }

  @Test
  @Tag("long")
  @LimitRows("output of one command")
  void limitsTheOutputOfAHost() {
    String task = "- {shell: 'head -c N /dev/zero | tr \"\\\\0\" x', changed_when: false}";

    assertWorks(project.run("apply", task.replace("N", "" + (255 << 20))));
    assertRefused(
        project.run("apply", "- {command: 'yes', changed_when: false}"), "printed", " MiB");
  }

  /** Runs a command with a file of zeros. */
  int withSize(String name, long size, String... words) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(project.path(name), "rw")) {
      file.setLength(size);
    }
    return project.plumb(words);
  }

  @Test
  @LimitRows("steps of a regular")
  void searchesALongText() {
    assertWorks(render("${regex_findall(''?left_pad(16000000, 'a') + 'b', 'b')?size}"));
  }

  @Test
  void keepsAHugeNumberOfJsonAsAText() {
    assertWorks(render("${from_json('[1e999999999]')[0]}"));

    assertThat(project.output()).contains("1e999999999");
  }

  @Test
  void readsALongQuotedValueOfAPair() {
    assertWorks(project.run("check", "- debug:", "-e", "a='" + "x".repeat(100_000) + "'"));
  }

  @Test
  void endsAtTheFirstBranchOfAnIncludeCycle() {
    project.write("again.yml", "- include_tasks: again.yml\n  loop: [1, 2]\n");

    assertRefused(
        project.run("check", "- include_tasks: again.yml"), "Include cycle", "again.yml:1:3");
  }

  /** Writes files that each have some tasks that use the next one; the last file is empty. */
  private int nested(int files, String tasks, String... options) {
    for (int i = 1; i <= files; i++) {
      project.write(i + ".yml", i == files ? "[]" : tasks.replace("NEXT", (i + 1) + ".yml"));
    }
    return project.run("check", tasks.replace("NEXT", "1.yml"), options);
  }

  @Test
  @LimitRows("nesting of includes")
  void limitsTheDepthOfIncludes() {
    String tasks = "- include_tasks: NEXT\n  loop: [1]\n";

    assertWorks(nested(50, tasks));
    assertRefused(nested(51, tasks), "Include cycle", "50.yml:1:3");
  }

  @Test
  @Tag("long")
  void limitsIncludesThatMultiplyEachOther() {
    String tasks = "- include_tasks: NEXT\n  loop: '${1..10}'\n";

    assertWorks(nested(3, tasks));
    assertRefused(nested(9, tasks), "Too many includes", ".yml:1:3");
  }

  @Test
  @LimitRows("nesting of imports")
  void limitsTheDepthOfImports() {
    assertWorks(nested(100, "- import_tasks: NEXT\n"));
    assertRefused(nested(101, "- import_tasks: NEXT\n"), "Nested too deeply", "100.yml:1:");
  }

  @Test
  @Tag("long")
  void limitsImportsThatMultiplyEachOther() {
    String twice = "- import_tasks: NEXT\n".repeat(2);

    assertWorks(nested(15, twice));
    assertRefused(nested(40, twice), "Too many tasks", ".yml:");
  }

  @Test
  @Tag("long")
  @LimitRows("tasks, roles and plays")
  void limitsTheTasksOfAPlaybook() {
    project.write("part.yml", "- debug: {msg: a, verbosity: 1}\n".repeat(999));
    // With the play and the imports themselves, these are 99,001.
    String most = "- import_tasks: part.yml\n".repeat(99);
    String task = "- debug: {msg: a, verbosity: 1}\n";

    assertWorks(project.run("check", most + task.repeat(999)));
    assertRefused(project.run("check", most + task.repeat(1000)), "Too many tasks", "site.yml:");
  }

  @Test
  @Tag("long")
  @LimitRows("includes within")
  void limitsTheIncludesBelowATask() {
    project.write("inner.yml", "- debug: {msg: a, verbosity: 1}\n");
    project.write("outer.yml", "- include_tasks: inner.yml\n  loop: '${1..size}'\n");
    String task = "- {include_tasks: outer.yml, loop: [N], loop_control: {loop_var: size}}";

    assertWorks(project.run("check", task.replace("N", "20000, 30000")));
    assertRefused(
        project.run("check", task.replace("N", "20000, 30001")),
        "Too many includes",
        "outer.yml:1:");
  }

  @Test
  @LimitRows("nesting of imports")
  void limitsTheDepthOfRoles() {
    for (int i = 1; i <= 101; i++) {
      project.write("roles/r" + i + "/tasks/main.yml", "- debug: {msg: in r" + i + "}\n");
      project.write(
          "roles/r" + i + "/meta/main.yml", i == 1 ? "{}" : "dependencies: [r" + (i - 1) + "]");
    }
    IntFunction<String> site =
        n -> project.write("site.yml", "- {hosts: all, gather_facts: false, roles: [r" + n + "]}");

    assertWorks(project.plumb("check", site.apply(100), "-i", "localhost,", "-c", "local"));
    assertThat(project.output()).contains("in r1\n", "in r100\n");
    assertRefused(
        project.plumb("check", site.apply(101), "-i", "localhost,", "-c", "local"),
        "Nested too deeply",
        "meta/main.yml:1:");
  }

  @Test
  @LimitRows("numbers in YAML")
  void readsLargerNumbersAsStrings() {
    String longest = "1".repeat(4300);
    project.write("vars.yml", "yaml: [%s, %<s1, 1.0e+9999, 1.0e+10000]".formatted(longest));
    project.write("hosts.ini", "localhost a=%s b=%<s1 c=1.0e+9999 d=1.0e+10000".formatted(longest));
    String task =
        """
        - debug:
            msg: "<#list yaml + [a, b, c, d] + from_json('[1e9999, 1e10000]') as n>${n?is_number?c} </#list>"
        """;

    assertWorks(project.run("check", task, "-e", "@vars.yml", "-i", project.path("hosts.ini")));
    assertThat(project.output()).contains("true false ".repeat(5).strip());
  }

  private int renderJinja(String template) {
    return project.run("check", "- debug:\n    msg: |-\n      " + template, "--ansible");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          {{ ('x' * N) | length }}                                  ; 16777216 ; 16777217 ; more than 16 million characters
          {% for a in range(N) %}{% for b in range(999999) %}{% endfor %}{% endfor %}. ; 30 ; 31 ; more than 30 million times
          {% macro m() %}{% endmacro %}{% for a in range(N) %}{{ m() }}{% endfor %}. ; 2727000 ; 2728000 ; more than 30 million times
          {{ range(N) | list | length }}                            ; 5000000  ; 5000001  ; more than 5 million values
          {{ range(1000) | product(range(N)) | list | length }}     ; 1000     ; 1001     ; 1,000,000
          {{ 'a' | indent(N, true) | length }}{{ '%Ns' | format(1) | length }} ; 100000 ; 100001 ; at most 100,000
          {{ 10 ** N > 0 }}                                         ; 10000    ; 10001    ; more than 10,000 digits
          {{ ('x' * N) | password_hash('sha512', 'salt', rounds=1000) }} ; 4096 ; 4097    ; at most 4096
          {{ ('a' * N + '!') | regex_search('^(.*a){25}$') is none }} ; 20     ; 60       ; Pattern too slow
          """)
  @Tag("long")
  @LimitRows({
    "text of a template",
    "rounds of loops",
    "values in one result",
    "combinations of",
    "widths and precisions",
    "exponent of a computed",
    "password of",
    "steps of a regular"
  })
  void limitsTheWorkOfJinja2(String template, String below, String past, String message) {
    assertWorks(renderJinja(template.replace("N", below)));
    assertRefused(renderJinja(template.replace("N", past)), "site.yml:6:", message);
  }

  @Test
  @Tag("long")
  @LimitRows("rounds of loops")
  void limitsTheIncludesOfJinja2() {
    project.write("empty.j2", "");
    String loop = "{% for a in range(N) %}{% include 'empty.j2' %}{% endfor %}.";

    assertWorks(renderJinja(loop.replace("N", "297000")));
    assertRefused(
        renderJinja(loop.replace("N", "297100")), "site.yml:6:", "more than 30 million times");
  }

  @Test
  @LimitRows("nesting of brackets")
  void limitsTheBracketsOfJinja2() {
    IntFunction<String> nested = n -> "{{ " + "(".repeat(n) + "1" + ")".repeat(n) + " }}";

    assertWorks(renderJinja(nested.apply(199)));
    assertRefused(renderJinja(nested.apply(200)), "site.yml:6:", "nested more than 200 deep");
  }

  @Test
  @Tag("long")
  @LimitRows("output of `pipe()`")
  void limitsTheContentOfAUrl() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          byte[] body = new byte[Integer.parseInt(exchange.getRequestURI().getQuery())];
          for (int i = 0; i < body.length; i++) {
            body[i] = (byte) (i % 1024 == 1023 ? '\n' : 'x');
          }
          exchange.sendResponseHeaders(200, body.length);
          try (exchange) {
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    try {
      IntFunction<String> lookup =
          size ->
              "{{ query('url', 'http://127.0.0.1:%d/?%d', use_proxy=false) | length }}"
                  .formatted(server.getAddress().getPort(), size);

      assertWorks(renderJinja(lookup.apply(32 << 20)));
      assertThat(project.output()).contains("32768");
      assertRefused(renderJinja(lookup.apply((32 << 20) + 1)), "site.yml:6:", "32 MiB");
    } finally {
      server.stop(0);
    }
  }

  @Test
  @Tag("long")
  @LimitRows("output of `pipe()`")
  void limitsTheOutputOfAnInventoryProgram() throws IOException {
    String json = "{\"all\": [\"h0x0\"], \"_meta\": {\"hostvars\": {}}}";
    String script = "#!/bin/sh\nprintf '%s'; head -c N /dev/zero | tr '\\0' ' '\n".formatted(json);
    int padding = (32 << 20) - json.length();
    String most = project.program("most", Bytes.utf8(script.replace("N", "" + padding)).toArray());
    String more =
        project.program("more", Bytes.utf8(script.replace("N", "" + (padding + 1))).toArray());

    assertWorks(project.plumb("inventory", "host", "h0x0", "-i", most));
    assertRefused(project.plumb("inventory", "host", "h0x0", "-i", more), "more", "32 MiB");
  }

  private String converted(String template) {
    project.write("in/t.j2", template);
    int status =
        project.plumb(
            "convert", project.path("in"), "--output", project.path("out" + template.length()));
    assertThat(status).as(project::output).isNotEqualTo(1);
    return project.output();
  }

  @Test
  @LimitRows({"nesting of brackets", "translation of one"})
  void limitsTheExpressionsOfAConversion() {
    IntFunction<String> nested = n -> "{{ " + "(".repeat(n) + "a" + ")".repeat(n) + " }}";

    assertThat(converted(nested.apply(199))).doesNotContain("nested");
    assertThat(converted(nested.apply(200))).contains("t.j2:1:", "nested more than 200 deep");
    assertThat(converted("{{ " + "not ".repeat(200_000) + "a }}")).contains("nested too deeply");
    assertThat(converted("{{ " + "1 < (".repeat(60) + "a" + ") < 2".repeat(60) + " }}"))
        .contains("too large");
  }
}
