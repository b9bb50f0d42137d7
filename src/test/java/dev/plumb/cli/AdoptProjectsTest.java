package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code plumb adopt} where a check of one host does not show all, and what it then reports. */
@Tag("slow")
class AdoptProjectsTest extends TeamFixture {

  private static final String ADOPT = "adopt site.yml --limit one";
  private static final String TEMPLATE = "{name: conf, template: {src: t.ftl, dest: ~conf}}";

  AdoptProjectsTest(@TempDir Path top) {
    super(top);
    at.write("t.ftl", "a\n");
    at.write("files/plain", "a\n");
  }

  private void adoptsALine(String template, String playbook, String applyOptions) {
    at.write("hosts", "[web]\none\ntwo\n");
    at.write("t.ftl", template);
    at.write("site.yml", playbook);
    commit();
    plumb(0, "apply site.yml" + applyOptions);
    sh("echo more >>~conf");

    assertThat(plumb(0, ADOPT)).contains("Adopted 1 of 1 from one. Review, commit and apply");

    assertThat(at.file("t.ftl")).hasContent(template + "more\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tasks: []", "gather_facts: false, tasks: [setup: {}]"})
  void gathersTheFactsOfOtherHosts(String gathering) {
    adoptsALine(
        "os ${hostvars.two.ansible_system}\n",
        "- {hosts: two, %s}\n".formatted(gathering) + play("one", TEMPLATE),
        "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --limit one"})
  void rendersAFactWithADefaultAsTheLastApplyDid(String options) {
    adoptsALine(
        "os ${hostvars.two.ansible_system!'none'}\n",
        "- {hosts: two, tasks: []}\n" + play("one", TEMPLATE),
        options);
  }

  @Test
  void leavesTheFactsOfALaterPlayUndefined() {
    adoptsALine(
        "os ${hostvars.two.ansible_system!'none'}\n",
        play("one", TEMPLATE) + "- {hosts: two, tasks: []}\n",
        "");
  }

  @Test
  void checksTheOtherHostsForAVariableThatTheirTasksSet() {
    adoptsALine(
        "port ${hostvars.two.port}\n",
        play("two", "{set_fact: {port: 80}}") + play("one", TEMPLATE),
        "");
  }

  @Test
  void checksTheOtherHostsForTheListOfAPlay() {
    adoptsALine(
        "peers ${ansible_play_hosts?join(' ')}\n",
        play("all", TEMPLATE.replace("}}", "}, when: inventory_hostname == 'one'}")),
        "");
  }

  @Test
  void namesTheLimitIfAnotherHostLacksAVariable() {
    at.write("hosts", "[web]\none\ntwo\n");
    at.write("t.ftl", "${hostvars.two.ansible_system}\n");
    at.write("site.yml", play("one", TEMPLATE));

    assertThat(plumb(3, ADOPT)).contains("a host outside --limit", "Nothing adopted");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{template: {src: t.ftl, dest: ~conf}, when: '!ansible_check_mode'}",
        "{copy: {src: t.ftl, dest: ~conf}, when: '!ansible_check_mode'}",
        "{block: [template: {src: t.ftl, dest: ~conf}], when: '!ansible_check_mode'}",
        "{template: {src: t.ftl, dest: '~${item}'}, loop: [conf], when: '!ansible_check_mode'}"
      })
  void adoptsTheFileOfATaskBehindTheCheckMode(String task) {
    adoptsALine("a\n", play("one", task), "");
  }

  @Test
  void runsNoCommandBehindTheCheckModeAndStillAdoptsWhatFollowsIt() {
    adoptsALine(
        "a ${name!'x'}\n",
        play(
            "one",
            "{shell: 'echo x >>~ran', when: '!ansible_check_mode'}",
            "{set_fact: {name: x}, when: '!ansible_check_mode'}",
            TEMPLATE),
        "");
    assertThat(top.resolve("h/ran")).hasContent("x");
  }

  @Test
  void adoptsAnIncludedFileBehindTheCheckMode() {
    at.write("more.yml", onHost("- " + TEMPLATE + "\n"));

    adoptsALine("a\n", play("one", "{include_tasks: more.yml, when: '!ansible_check_mode'}"), "");
  }

  @Test
  void patchesTheRightFilesOfADirectoryOfTemplates() {
    String script = "[#ftl square_brackets]\n[=port] ${HOME}\n";
    at.write("group_vars/all.yml", "port: 80\n");
    at.write("templates/tree/a.ftl", "port ${port}\n");
    at.write("templates/tree/sub/b.ftl", script);
    at.write("templates/tree/c.ftl", "port ${port}\n");
    at.write("templates/tree/plain", "${x}\n");
    apply("{template: {src: tree/, dest: ~tree}}");
    sh("cd ~tree; echo '${more}' | tee -a sub/b >>plain; echo port 81 >c");

    assertThat(plumb(6, ADOPT)).contains("templates/tree/c.ftl:1", "Adopted 2 of 3");

    assertThat(at.file("templates/tree/a.ftl")).hasContent("port ${port}\n");
    assertThat(at.file("templates/tree/sub/b.ftl")).hasContent(script + "${more}\n");
    assertThat(at.file("templates/tree/plain")).hasContent("${x}\n${more}\n");
  }

  @Test
  void countsWhatItHasNotCompared() {
    apply(
        "{copy: {src: plain, dest: ~plain}}",
        "{name: quiet, template: {src: t.ftl, dest: ~conf}, changed_when: false}",
        "{command: echo, register: ran}",
        "{debug: {msg: '${ran.rc}'}}",
        "{name: line, lineinfile: {path: ~line, line: 'rc ${ran.rc}', create: true}}");
    sh("echo b | tee ~plain ~line >~conf");

    assertThat(plumb(0, ADOPT))
        .contains("cannot compare \"quiet\" at site.yml:4", "cannot compare \"line\" at site.yml:7")
        .endsWith(
            "Adopted 1 of 1 from one; 2 tasks were not compared. Review and commit the edits. An apply may overwrite the rest.\n");
  }

  @Test
  void takesTheRestOfAFileByNameOnceSomeOfItsLinesAreInTheTemplate() {
    apply(TEMPLATE);
    sh("printf 'b\\nc\\n' >~conf");
    at.write("t.ftl", "b\n");
    commit();

    assertThat(plumb(6, ADOPT)).contains("name the file");
    plumb(0, ADOPT + " ~conf");

    assertThat(at.file("t.ftl")).hasContent("b\nc\n");
  }

  @Test
  void bringsBackNoLineThatTheProjectHasRemoved() {
    at.write("t.ftl", "a\nold\n");
    apply(TEMPLATE);
    sh("echo more >>~conf");
    at.write("t.ftl", "a\n");
    commit();

    assertThat(plumb(6, ADOPT + " ~conf")).contains("would revert that");
  }

  @Test
  void namesTheEditsThatGitWouldNotKeep() {
    at.write(".gitattributes", "windows eol=crlf\nbinary -text\n");
    sh("cd files; for f in hidden windows binary; do echo a >$f; done");
    apply("{copy: {src: '${item}', dest: ~}, loop: [plain, hidden, windows, binary]}");
    sh("git config core.autocrlf input; git update-index --skip-worktree files/hidden");
    sh("echo b >~hidden; printf 'b\\r\\n' | tee ~windows ~binary >~plain");

    assertThat(plumb(0, ADOPT))
        .contains("git does not see the edit of files/hidden", "git would store files/plain")
        .containsOnlyOnce("git does not see")
        .containsOnlyOnce("git would store");
  }
}
