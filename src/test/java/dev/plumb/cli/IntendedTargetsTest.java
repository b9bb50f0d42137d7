package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run acts on the hosts, tasks, files and values that its author meant, or does not start. */
@Tag("slow")
class IntendedTargetsTest {

  private static final String MARK = "{copy: {dest: '@/mark', content: x}}";

  private final Project project;

  IntendedTargetsTest(@TempDir Path folder) {
    project = new Project(folder);
    project.write(
        "hosts",
        """
        [webservers]
        web1
        [database]
        db1.example.com
        [lb]
        [production:children]
        webservers
        [all:vars]
        ansible_connection=local
        """);
  }

  private void write(String name, String text) {
    project.write(name, text.replace("@", project.path("")));
  }

  private void site(String hosts, String tasks) {
    write("site.yml", "- {hosts: %s, gather_facts: false, tasks: [%s]}".formatted(hosts, tasks));
  }

  private String apply(int status, String... options) {
    Stream<String> common =
        Stream.of("apply", project.path("site.yml"), "-i", project.path("hosts"), "--no-safe");
    assertThat(project.plumb(Stream.concat(common, Stream.of(options)).toArray(String[]::new)))
        .as(project::output)
        .isEqualTo(status);
    return project.output();
  }

  private String refused(String... options) {
    String output = apply(5, options);
    assertThat(project.file("mark")).doesNotExist();
    return output;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          all:!databse         | all:!database
          all,!Database        | all,!database
          all:!databse*        | all:!database*
          all:!prod            | all:!production
          all:!db1             | all:!db1.example.com
          all:!databse[0]      | all:!database[0]
          all:&prodution       | all:&production
          database:web_servers | database:webservers
          database:web01       | database:web1
          """)
  void refusesAMisspeltHostOrGroup(String written, String meant) {
    site("'" + written + "'", MARK);

    assertThat(refused()).contains("site.yml:1:", "    hosts: " + meant + "\n");
  }

  @Test
  void refusesOnlyAMisspeltExclusionInAnsibleContent() {
    site("[all, '!databse']", MARK);
    assertThat(refused("--ansible")).contains("all,!database");

    site("'web1:databse'", MARK);
    assertThat(apply(0, "--ansible")).contains("Warning");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"all:!web2", "all:!db", "all:!lb", "web1:dbservers", "all:!preprod", "all:!old*"})
  void acceptsANameThatOnlyOtherInventoriesHave(String pattern) {
    site("'" + pattern + "'", "debug: {}");

    apply(0);
  }

  @Test
  void refusesAMisspeltExclusionAfterAnIncludeBeforeTheFirstPlay() {
    write("more.yml", "- debug:");
    write(
        "site.yml",
        """
        - {hosts: web1, tasks: [%s, {include_tasks: '${item}.yml', loop: [more]}]}
        - {hosts: 'all:!databse', tasks: [debug: {}]}
        """
            .formatted(MARK));

    refused();
  }

  @ParameterizedTest
  @CsvSource({"databases, 0", "other, 5"})
  void judgesANameAtItsTurnIfATaskAddsGroups(String added, int status) {
    write(
        "site.yml",
        """
        - {hosts: web1, tasks: [group_by: {key: %s}]}
        - {hosts: 'all:!databases', tasks: [debug: {}]}
        """
            .formatted(added));

    apply(status);
  }

  @ParameterizedTest
  @ValueSource(strings = {"'$X'", "['$X']", "'$X:!database'"})
  void refusesHostsThatAnEmptyVariableGives(String hosts) {
    String plays = "- {hosts: web1, tasks: [%s]}\n- {hosts: %s, tasks: []}".formatted(MARK, hosts);

    write("site.yml", plays.replace("$X", "${target}"));
    assertThat(refused("-e", "target=")).contains("Empty host pattern", "site.yml:2:");
    write("site.yml", plays.replace("$X", "{{ target }}"));
    assertThat(refused("-e", "target=", "--ansible")).contains("Empty host pattern");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'${groups.lb}'", "lb", "'!database'", "'web1,${target}'", "'!web1,'"})
  void acceptsAnEmptyGroupOrAnEmptyAddition(String hosts) {
    write("site.yml", "- {hosts: web1, tasks: []}\n- {hosts: %s, tasks: []}".formatted(hosts));

    apply(0, "-e", "target=");
  }

  @ParameterizedTest
  @CsvSource({"--limit, ''", "--limit, ' '", "--limit, ','", "--limit, ':!web1'", "--tags, ''"})
  void refusesAnEmptySelection(String option, String value) {
    site("all", MARK);

    assertThat(refused(option, value)).contains("empty");
    assertThat(refused(option, value, "--ansible")).contains("empty");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --skip-tags migarte           | --skip-tags migrate
          --skip-tags migarte --ansible | --skip-tags migrate
          --skip-tags ssh,migrations    | --skip-tags migrate,ssh
          --tags ssh,migarte            | --tags migrate,ssh
          --tags nothing                | "nothing" selects no task
          """)
  void refusesAMisspeltTag(String options, String expected) {
    site("web1", "{block: [%s], tags: [migrate, ssh]}".formatted(MARK));

    assertThat(refused(options.split(" "))).contains(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--skip-tags ssl",
        "--skip-tags step2",
        "--skip-tags=",
        "--skip-tags migrate,migration",
        "--tags migrate,nothing",
        "--tags always,nothing",
        "--tags nothing --ansible"
      })
  void acceptsATagThatOnlyOtherPlaybooksHave(String options) {
    site("web1", "{debug: {}, tags: [migrate, ssh, step1]}");

    apply(0, options.split(" "));
  }

  @Test
  void knowsTheTagsOfFilesThatAreIncludedLater() {
    write("more.yml", "- debug:\n  tags:\n    - seeds\n    - migrate\n");
    site("web1", "{block: [%s], tags: seed}, {include_tasks: '${f}.yml'}".formatted(MARK));

    assertThat(refused("-e", "f=more", "--skip-tags", "migarte")).contains("--skip-tags migrate");
    assertThat(apply(0, "-e", "f=more", "--skip-tags", "seeds")).doesNotContain("Warning");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause: {prompt: 'Sure?'}", "pause: {}", "{pause: {}, register: typed}"})
  void refusesAQuestionThatNobodyCanAnswer(String task) {
    project.hasTerminal = false;
    site("all", MARK + ", " + task);

    assertThat(refused()).contains("No terminal to ask on", "when: \"!bool(confirmed!false)\"");
    assertThat(apply(0, "--ansible")).contains("continues without an answer");
  }

  @Test
  void failsAllHostsAtAQuestionThatDependsOnAResult() {
    project.hasTerminal = false;
    site("all", "{command: id, register: r}, {pause: {}, when: r.changed}, " + MARK);

    assertThat(apply(3)).contains("No terminal to ask on");
    assertThat(project.file("mark")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{pause: {}, when: '!bool(confirmed!false)'}",
        "{pause: {}, tags: ask}",
        "pause: {seconds: 0, prompt: Waiting}",
        "pause: seconds=0"
      })
  void pausesWithoutATerminalIfNothingIsAsked(String task) {
    project.hasTerminal = false;
    site("web1", task);

    apply(0, "-e", "confirmed=true", "--skip-tags", "ask");
  }

  @ParameterizedTest
  @CsvSource({"${X}, ''", "{{ X }}, --ansible"})
  void givesEachImportedPlaybookTheVariablesBesideIt(String form, String option) {
    write("group_vars/all.yml", "{port: 80, name: top}");
    write("web/group_vars/all.yml", "port: 443");
    write("db/host_vars/web1.yml", "port: 5432");
    String play =
        "- {hosts: web1, tasks: [debug: {msg: 'PLACE %s %s %s.'}]}\n"
            .formatted(
                form.replace("X", "port"),
                form.replace("X", "hostvars.web1.port"),
                form.replace("X", "name"));
    write("web/play.yml", play.replace("PLACE", "web"));
    write("db/play.yml", play.replace("PLACE", "db"));
    write(
        "site.yml",
        "- import_playbook: web/play.yml\n- import_playbook: db/play.yml\n"
            + play.replace("PLACE", "site"));

    assertThat(option.isEmpty() ? apply(0) : apply(0, option))
        .contains("web 443 443 top.", "db 5432 5432 top.", "site 80 80 top.")
        .doesNotContain("Warning");
    project.plumb(
        "vars",
        "web1",
        "port",
        "-i",
        project.path("hosts"),
        "--playbook",
        project.path("site.yml"));
    assertThat(project.output()).contains("web/group_vars/all.yml:1:");
  }

  @ParameterizedTest
  @CsvSource({"*, index.html", ".e*, .env", "?*, index.html", "'{.env,none}', .env"})
  void findsAHiddenFileOnlyByAPatternWithItsDot(String pattern, String found) {
    write("site/index.html", "");
    write("site/.env", "");
    site(
        "web1",
        "debug: {msg: \"<${fileglob('site/%s')?map(f -> basename(f))?join(' ')}>\"}"
            .formatted(pattern));

    assertThat(apply(0)).contains("<" + found + ">");
  }

  @Test
  void delegatesToTheControlMachineByItsAddress() {
    write("hosts", "web1 ansible_connection=local\n");
    site("web1", "{block: [%s], delegate_to: 127.0.0.1, vars: {ansible_port: 9}}".formatted(MARK));
    assertThat(refused()).contains("127.0.0.1 is the control machine");

    site("web1", "{debug: {msg: '${ansible_delegated_vars?keys?first}.'}, delegate_to: 127.0.0.1}");
    assertThat(apply(0)).contains("localhost.");
    write("hosts", "web1 ansible_connection=local\n127.0.0.1 ansible_connection=local\n");
    assertThat(apply(0)).contains("127.0.0.1.");
  }

  @Test
  void refusesTwoNamesOfOneConnectionVariableWithDifferentValues() {
    site("web1", MARK);

    assertThat(refused("-e", "ansible_port=22 ansible_ssh_port=23"))
        .contains("Set only ansible_port.");
    apply(0, "-e", "ansible_port=22 ansible_ssh_port=22");
    apply(0, "-e", "{\"ansible_port\": 22, \"ansible_ssh_port\": \"${ansible_port}\"}");
  }

  @Test
  void masksTheValuesOfAnEncryptedPlaybook() {
    String password = project.write("password", "for the test\n");
    write(
        "site.yml",
        """
        - hosts: web1
          vars: {licence: first-value}
          tasks:
            - {name: show it, debug: {msg: "is ${licence}"}}
            - block: [copy: {dest: '@/conf', content: second-value, mode: "0644"}]
            - {debug: {msg: "${item}"}, loop: [third-value]}
        """);
    project.plumb("vault", "encrypt", project.path("site.yml"), "--vault-password-file", password);

    assertThat(apply(0, "--vault-password-file", password, "-D", "-v"))
        .contains("show it", "web1", "conf")
        .doesNotContain("-value");
    assertThat(project.file("conf")).hasContent("second-value");
  }
}
