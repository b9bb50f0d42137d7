package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.prune.leftover.KeepRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code TeamLabTest}, {@code FullDiskTest} and {@code AdditionRulesTest} have the other rules. */
@Tag("slow")
class KeepRuleTest extends TeamFixture {

  private static final Path PAGE = Path.of("docs/reference/prune-and-undo.md");
  private static final String BEGIN = "<!-- rules: generated from KeepRule -->\n";

  KeepRuleTest(@TempDir Path top) {
    super(top);
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {
        "ONLY_BY_NAME",
        "LOST_RUN",
        "UNIT_FILE_STAYS",
        "OTHER_CONNECTION",
        "REFUSED",
        "OWN_LOGIN",
        "LOGIN_UNKNOWN",
        "HOME_OF_REMOVED"
      })
  void keepsItsThing(KeepRule rule) {
    String options = arrange(rule);
    // The warning of a restoration names the thing.
    String reason = rule == KeepRule.NEEDED ? "needs the file ~b" : rule.because("\0", "\0").text();
    assertThat(
            plumb(rule == KeepRule.HOST_NOT_APPLIED ? 6 : 0, "prune site.yml -y -v" + options)
                .lines())
        .as(at::output)
        .anyMatch(line -> Stream.of(reason.split("\0")).allMatch(line::contains));
    assertThat(files()).anyMatch(name -> name.startsWith("b"));
  }

  private void dropped(String... tasks) {
    apply(tasks);
    declare("a");
  }

  /** Leaves a thing at a path that begins with b, and returns more options for the prune. */
  private String arrange(KeepRule rule) {
    apply("a");
    switch (rule) {
      case TASK_NOT_RUN -> {
        apply("b");
        declare("{name: b, copy: {dest: ~b, content: x}, when: false}");
      }
      case PLAY_LEFT -> {
        at.write("site.yml", play("all", "a") + play("web", "b"));
        plumb(0, "apply site.yml");
        at.write("hosts", "one\n[web]\n");
      }
      case IN_WRITTEN_TREE -> {
        at.write("group_vars/all.yml", onHost("plumb_exclusive: {directories: [~.]}"));
        sh("tar -C ~. -cf tree.tar a; touch ~b");
        apply("a", "unarchive: {src: ../tree.tar, dest: ~., creates: ~a}");
      }
      case NO_COPY -> {
        at.write("group_vars/all.yml", onHost("plumb_exclusive: {directories: [~.]}"));
        sh("truncate -s 110M ~b");
      }
      case HOST_NOT_APPLIED -> {
        apply("b");
        declare("c");
      }
      case NOT_REPLACED -> apply("copy: {dest: \"~b${pipe('date +%s%N')}\", content: x}");
      case NEWER_COMMIT -> {
        apply("a", "b");
        sh("git checkout -q HEAD^");
      }
      case UNKNOWN_AGE -> {
        Project behind = cloned("");
        apply("a", "b");
        at = behind;
      }
      case OTHER_HOLDER -> {
        dropped("b");
        at.write("other.yml", play("all", "b"));
        plumb(0, "apply other.yml");
        at.write("other.yml", play("all", "a"));
      }
      case FORMER_HOLDER -> {
        dropped("b");
        sh("echo two >hosts");
      }
      case OLDER_PLUMB -> {
        dropped("b");
        sh(
            "printf '\\nplumb_applied 1\\ne640fe99689d :path=fc3aa8ba6ecb :content=dbb5bc6a17de\\n' >>"
                + STATE
                + "/applied");
        plumb(0, "apply site.yml");
      }
      case DECLARED_ELSEWHERE -> {
        dropped("b");
        at.write("other.yml", play("all", "b"));
      }
      case UNCHECKED_PLAYBOOK -> {
        dropped("b");
        at.write("other.yml", "- hosts: all\n  tasks: [\n");
      }
      case NEEDED, NEEDED_BEFORE -> {
        apply("b");
        declare("{command: test -e ~b, changed_when: false, check_mode: false}");
        if (rule == KeepRule.NEEDED_BEFORE) {
          prune();
        }
      }
      case USED_BY_TASK -> {
        apply("b");
        apply("file: {path: ~link, src: ~b, state: link, force: true}");
      }
      case SHARED_LINES -> {
        sh("touch ~b");
        apply("blockinfile: {path: ~b, block: \"one\\ntwo\"}");
        declare("lineinfile: {path: ~b, line: one}");
      }
      case NAMED_IN_FILE -> {
        String unit = "copy: {dest: ~unit, content: 'ExecStart=/bin/sh ~b --port 80'}";
        apply("b", unit);
        declare(unit);
      }
      case TOGETHER -> {
        dropped("b", "copy: {dest: ~unit, content: 'ExecStart=~b'}");
        sh("echo ' --edited' >>~unit");
      }
      case CHANGED -> {
        dropped("b");
        sh("echo mine >~b");
      }
      case OTHER_CONTENT -> {
        dropped("file: {path: ~b, state: directory}");
        sh("touch ~b/data");
      }
      case UNKNOWN_CONTENT -> dropped("archive: {path: ~a, dest: ~b.gz}");
      case NOT_REMOVABLE -> {
        at.write("modules/note.yml", NOTE + "footprint: [{resource: database, name: '${path}'}]\n");
        dropped("note: {path: ~b}");
      }
      case SECRET_TEXT -> {
        dropped("{lineinfile: {path: ~b, line: Wq7value, create: true}, no_log: true}");
        sh("echo mine >>~b");
      }
      case UNREADABLE -> {
        sh("mkdir ~b");
        dropped("copy: {dest: ~b/file, content: x}");
        sh("rm -r ~b; ln -s b ~b");
      }
      case FORGOTTEN -> {
        dropped("b");
        return " --forget ~b";
      }
      case ONLY_BY_NAME,
          LOST_RUN,
          HOME_OF_REMOVED,
          UNIT_FILE_STAYS,
          OTHER_CONNECTION,
          REFUSED,
          OWN_LOGIN,
          LOGIN_UNKNOWN ->
          throw new IllegalArgumentException("needs the lab");
    }
    return "";
  }

  @AfterEach
  void removeTheGapFromTheRecord() {
    sh(
        "cd "
            + STATE
            + " 2>/dev/null || exit 0; ! grep -q ' older$' managed || rm managed applied*");
  }

  /** {@code -Dplumb.record=true} rewrites the table. */
  @Test
  void generatesTheTableOfTheManual() throws IOException {
    String page = Files.readString(PAGE);
    String expected =
        page.substring(0, page.indexOf(BEGIN))
            + BEGIN
            + Stream.of(KeepRule.values())
                .map(KeepRuleTest::row)
                .collect(
                    Collectors.joining(
                        "\n",
                        "| the list says | meaning | what to do |\n| --- | --- | --- |\n",
                        "\n"))
            + page.substring(page.indexOf("<!-- end of rules -->"));
    if (Boolean.getBoolean("plumb.record")) {
      Files.writeString(PAGE, expected);
    }
    assertThat(PAGE).hasContent(expected);
  }

  private static String row(KeepRule rule) {
    return "| %s | %s | %s |"
        .formatted(rule.because("...", "...").text(), rule.sentence(), rule.wayOut());
  }
}
