package dev.plumb.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which of two variables of the same name wins: the table of docs/guide/variables.md, row by row.
 */
class VariablesTest {

  @TempDir Path folder;

  /** A place where a variable can be set. */
  enum Level {
    ROLE_DEFAULTS,
    INVENTORY_GROUP_ALL,
    INVENTORY_GROUP,
    GROUP_VARS_ALL,
    GROUP_VARS,
    INVENTORY_HOST,
    HOST_VARS,
    FACT,
    PLAY_VARS,
    VARS_FILES,
    ROLE_VARS,
    BLOCK_VARS,
    TASK_VARS,
    SET_FACT,
    ROLE_PARAMS,
    LOOP,
    EXTRA_VARS
  }

  static Stream<List<Level>> neighbours() {
    Level[] levels = Level.values();
    return IntStream.range(1, levels.length).mapToObj(i -> List.of(levels[i - 1], levels[i]));
  }

  @ParameterizedTest
  @MethodSource("neighbours")
  void followsTheOrderOfPrecedence(List<Level> pair) {
    assertThat(seen(Set.copyOf(pair))).isEqualTo(pair.getLast().name());
  }

  @ParameterizedTest
  @MethodSource("neighbours")
  void eachIsSeenAlone(List<Level> pair) {
    assertThat(seen(Set.of(pair.getFirst()))).isEqualTo(pair.getFirst().name());
  }

  @Test
  void extraVariablesAreEveryHostsOwn() {
    EngineFixture run = new EngineFixture(folder);
    run.host("node");
    run.host("other");
    run.run(
        """
        - hosts: node
          gather_facts: false
          tasks:
            - debug: {msg: "${hostvars.other.v}"}
        """,
        "all: {hosts: {node: {}, other: {v: its own}}}",
        RunOptions.Mode.APPLY,
        options -> withExtra(options, Map.of("v", Value.text("EXTRA_VARS"))));
    assertThat(run.results().getLast().message()).contains("EXTRA_VARS");
  }

  @Test
  void haveTheNamesOfAnsible() {
    EngineFixture run = new EngineFixture(folder);
    run.host("node");
    run.file("roles/outer/tasks/main.yml", "- import_role: {name: inner}\n");
    run.file(
        "roles/inner/tasks/main.yml",
        """
        - debug:
            msg: >-
              ${ansible_run_tags?join(',')} ${ansible_skip_tags?size}
              ${ansible_parent_role_names?join(',')} ${ansible_managed} ${ansible_playbook_python}
        """);

    run.apply("- {hosts: all, gather_facts: false, roles: [outer]}\n");

    assertThat(run.results().getLast().message())
        .contains("all 0 outer Ansible managed /usr/bin/python3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"settings", "${folder}"})
  void comeFromAllFilesOfADirectory(String directory) {
    EngineFixture run = new EngineFixture(folder);
    run.host("node");
    run.file("settings/a.yml", "{a: 1, b: 1}\n");
    run.file("settings/more/b.json", "{\"b\": 2}\n");
    run.file("settings/notes.txt", "none\n");

    run.apply(
        """
        - hosts: all
          vars: {folder: settings}
          tasks:
            - include_vars: {dir: "%s", files_matching: '\\.(yml|json)$', name: all_of_them}
            - debug: {msg: "${all_of_them.a} ${all_of_them.b}"}
        """
            .formatted(directory));

    assertThat(run.results().getLast().message()).contains("1 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"debian.yml", "${system}.yml"})
  void comeFromTheDirectoryVarsBesideThePlaybook(String name) {
    EngineFixture run = new EngineFixture(folder);
    run.host("node");
    run.file("vars/debian.yml", "a: 1\n");

    run.apply(
        """
        - hosts: all
          vars: {system: debian}
          tasks:
            - include_vars: "%s"
            - debug: {msg: "${a}"}
        """
            .formatted(name));

    assertThat(run.results().getLast().message()).contains("1");
  }

  @Test
  void comeFromTheChosenFilesOfADirectory() {
    EngineFixture run = new EngineFixture(folder);
    run.host("node");
    run.file("settings/a", "{a: 1}\n");
    run.file("settings/notes.txt", "none\n");
    run.file("settings/more/b.yml", "{a: 2}\n");

    run.apply(
        """
        - hosts: all
          tasks:
            - include_vars:
                dir: settings
                depth: 1
                extensions: ['', yml]
                ignore_unknown_extensions: true
              register: answer
            - debug: {msg: "${a} ${answer.ansible_facts.a}"}
        """);

    assertThat(run.messages()).last().isEqualTo("1 1");
  }

  @Test
  void mayBeAListOfMappings() {
    EngineFixture run = new EngineFixture(folder);
    run.host("node");
    run.file("more.yml", "- {b: 2}\n- {c: 3}\n");

    run.apply(
        """
        - hosts: all
          vars: [{a: 0, b: 0}, {a: 1}]
          vars_files: [more.yml]
          tasks:
            - debug: {msg: "${a} ${b} ${c}"}
        """);

    assertThat(run.messages()).containsExactly("1 2 3");
  }

  @Test
  void ofOtherHostsAreRenderedWithTheirVariables() {
    EngineFixture run = new EngineFixture(folder);
    run.host("one");
    run.host("two.example");

    run.apply(
        """
        - hosts: all
          tasks:
            - set_fact:
                ip: "${(inventory_hostname == 'one')?then('1.1.1.1', '2.2.2.2')}"
            - debug:
                msg: "${groups.all?map(h -> hostvars[h].inventory_hostname + ':' + hostvars[h].ip)?join(' ')}"
              run_once: true
        """);

    assertThat(run.messages()).last().isEqualTo("one:1.1.1.1 two.example:2.2.2.2");
  }

  @Test
  void mayHaveTheNamesOfRoleVariablesOutsideOfRoles() {
    EngineFixture run = new EngineFixture(folder);
    run.host("node");

    run.apply(
        """
        - hosts: all
          vars: {role_name: mine}
          tasks:
            - debug: {msg: "${role_name}"}
        """);

    assertThat(run.messages()).containsExactly("mine");
  }

  @Test
  void knowTheHostsOfThePlayFromItsFirstTask() {
    EngineFixture run = new EngineFixture(folder);
    run.host("node");

    run.apply(
        """
        - hosts: all
          tasks:
            - debug:
                msg: "${ansible_play_hosts?join(',')} ${ansible_play_batch?join(',')}"
            - debug: {msg: "only here"}
              when: inventory_hostname == ansible_play_hosts[0]
        """);

    assertThat(run.messages()).containsExactly("node node", "only here");
  }

  @Test
  void leaveFailedHostsOut() {
    EngineFixture run = new EngineFixture(folder);
    run.host("a");
    run.host("b");
    run.apply(
        """
        - hosts: all
          gather_facts: false
          tasks:
            - {debug: {msg: x}, failed_when: inventory_hostname == 'a'}
            - debug:
                msg: "${ansible_play_hosts?join(',')} ${ansible_play_batch?join(',')} ${ansible_play_hosts_all?join(',')}"
        """);
    assertThat(run.messages()).contains("b b a,b");
  }

  @Test
  void mayReferToLaterVariablesInAnIncludedFile() {
    EngineFixture run = new EngineFixture(folder);
    run.host("node");
    run.file("debian.yml", "{packages: ['php${version}'], version: \"${major}.2\"}\n");

    run.apply(
        """
        - hosts: all
          vars: {system: debian}
          tasks:
            - include_vars: debian.yml
            - include_vars: "${system}.yml"
            - set_fact: {major: 8}
            - debug: {msg: "${packages[0]}"}
        """);

    assertThat(run.results().getLast().message()).contains("php8.2");
  }

  @Test
  void mayHaveComputedNames() {
    EngineFixture run = new EngineFixture(folder);
    run.host("node");

    run.apply(
        """
        - hosts: all
          vars: {service: etcd, web_port: 1}
          tasks:
            - set_fact: {"${service}_port": 2379}
            - debug: {msg: "${etcd_port}"}
            - set_fact: {"${item}_port": 80}
              loop: [web, mail]
            - debug: {msg: "${web_port} ${mail_port}"}
        """);

    assertThat(run.results().stream().flatMap(result -> result.message().stream()))
        .contains("2379", "80 80");
  }

  @Test
  void describeTheLoopTheDelegateAndTheSearchPath() {
    EngineFixture run = new EngineFixture(folder);
    run.host("node");
    run.host("other");

    run.run(
        """
        - hosts: node
          gather_facts: false
          tasks:
            - debug:
                msg: "${ansible_loop_var} ${ansible_index_var}"
              loop: [1]
              loop_control: {loop_var: each, index_var: i}
              register: loop
            - debug: {msg: "${loop.results[0].msg}"}
            - debug:
                msg: >-
                  ${ansible_delegated_vars?keys?join(',')} ${ansible_delegated_vars.other.color}
                  ${ansible_delegated_vars.other.inventory_hostname}
              delegate_to: "${'oth' + 'er'}"
            - debug: {msg: "${ansible_delegated_vars!'none'} ${ansible_search_path?join(',')}"}
            - debug: {msg: "${ansible_host}"}
        """,
        "all: {hosts: {node: {color: red}, other: {color: blue}}}",
        RunOptions.Mode.APPLY,
        UnaryOperator.identity());

    assertThat(run.messages())
        .endsWith("each i", "other blue node", "none " + folder.toAbsolutePath(), "node");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void includeTheVerbosityOfTheRun(int verbosity) {
    EngineFixture run = new EngineFixture(folder);
    run.host("node");
    run.run(
        "- {hosts: all, tasks: [debug: {msg: x, verbosity: 1}]}\n",
        RunOptions.Mode.APPLY,
        options -> withExtra(options, Map.of("ansible_verbosity", Value.number(verbosity))));

    assertThat(run.statuses()).containsExactly("node debug " + (verbosity == 0 ? "skipped" : "ok"));
  }

  @Test
  void ofFilesAreMergedOnRequest() {
    EngineFixture run = new EngineFixture(folder);
    run.host("node");
    run.file("a.yml", "config: {a: 1, inner: {x: 1}}\n");
    run.file("b.yml", "{config: {b: '${two}', inner: {y: 2}}, plain: 3, two: 2}\n");

    run.apply(
        """
        - hosts: all
          tasks:
            - include_vars: a.yml
              register: first
            - include_vars: {file: b.yml, hash_behaviour: merge}
            - debug: {msg: "${config.a} ${config.b} ${config.inner?keys?join(',')} ${plain}"}
            - debug: {msg: "${first.ansible_included_var_files?join(',')}"}
        """);

    assertThat(run.messages())
        .endsWith("1 2 x,y 3", folder.toAbsolutePath().resolve("a.yml").toString());
  }

  private static void file(
      EngineFixture run, Set<Level> set, Level level, String file, String name) {
    run.file(file, set.contains(level) ? name + ": " + level + "\n" : "{}\n");
  }

  private static String line(Set<Level> set, Level level, String text) {
    return set.contains(level) ? "\n" + text : "";
  }

  /** What a task of a role sees of {@code v}. */
  private String seen(Set<Level> set) {
    EngineFixture run = new EngineFixture(folder);
    // The name of a fact, so that it can be one.
    String name = "ansible_hostname";
    file(run, set, Level.ROLE_DEFAULTS, "roles/r/defaults/main.yml", name);
    file(run, set, Level.ROLE_VARS, "roles/r/vars/main.yml", name);
    file(run, set, Level.GROUP_VARS_ALL, "group_vars/all.yml", name);
    file(run, set, Level.GROUP_VARS, "group_vars/g.yml", name);
    file(run, set, Level.HOST_VARS, "host_vars/node.yml", name);
    file(run, set, Level.VARS_FILES, "files.yml", name);
    String task =
        "debug: {msg: '${"
            + name
            + "}'}"
            + line(set, Level.LOOP, "loop: [LOOP]\nloop_control: {loop_var: " + name + "}")
            + line(set, Level.TASK_VARS, "vars: {" + name + ": TASK_VARS}");
    StringBuilder tasks = new StringBuilder();
    if (set.contains(Level.SET_FACT)) {
      tasks.append("- set_fact: {").append(name).append(": SET_FACT}\n");
    }
    tasks.append("- block:\n").append(("- " + task.replace("\n", "\n  ")).indent(4));
    if (set.contains(Level.BLOCK_VARS)) {
      tasks.append("  vars: {").append(name).append(": BLOCK_VARS}\n");
    }
    run.file("roles/r/tasks/main.yml", tasks.toString());
    StringBuilder inventory = new StringBuilder("all:\n");
    if (set.contains(Level.INVENTORY_GROUP_ALL)) {
      inventory.append("  vars: {").append(name).append(": INVENTORY_GROUP_ALL}\n");
    }
    inventory.append("  children:\n    g:\n");
    if (set.contains(Level.INVENTORY_GROUP)) {
      inventory.append("      vars: {").append(name).append(": INVENTORY_GROUP}\n");
    }
    inventory
        .append("      hosts:\n        node: {")
        .append(set.contains(Level.INVENTORY_HOST) ? name + ": INVENTORY_HOST" : "")
        .append("}\n");
    run.host("node");
    if (set.contains(Level.FACT)
        && set.stream().allMatch(level -> level.compareTo(Level.FACT) <= 0)) {
      // They are requested only when no stronger variable exists.
      run.expectFacts("node", "FACT");
    }
    run.run(
        "- hosts: all\n"
            + "  gather_facts: "
            + set.contains(Level.FACT)
            + "\n"
            + (set.contains(Level.PLAY_VARS) ? "  vars: {" + name + ": PLAY_VARS}\n" : "")
            + (set.contains(Level.VARS_FILES) ? "  vars_files: [files.yml]\n" : "")
            + "  roles:\n    - role: r\n"
            + (set.contains(Level.ROLE_PARAMS) ? "      " + name + ": ROLE_PARAMS\n" : ""),
        inventory.toString(),
        RunOptions.Mode.APPLY,
        options ->
            set.contains(Level.EXTRA_VARS)
                ? withExtra(options, Map.of(name, Value.text("EXTRA_VARS")))
                : options);
    return run.events().stream()
        .filter(Event.TaskEnded.class::isInstance)
        .map(event -> ((Event.TaskEnded) event).result())
        .filter(result -> result.module().equals("debug"))
        .map(TaskResult::message)
        .flatMap(Optional::stream)
        .reduce((_, last) -> last)
        .orElse("");
  }

  private static RunOptions withExtra(RunOptions options, Map<String, Value> vars) {
    return new RunOptions(
        options.mode(),
        options.limit(),
        options.tags(),
        vars,
        options.forks(),
        options.diff(),
        options.forceHandlers(),
        options.connection());
  }
}
