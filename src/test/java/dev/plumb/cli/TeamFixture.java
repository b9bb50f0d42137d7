package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A project in git whose host is this machine. In tasks and commands, ~ stands for a directory
 * there.
 */
abstract class TeamFixture {

  static final String NOTE =
      """
      doc: Keeps a note and a link to it.
      args:
        path: {type: path, doc: The file., example: /srv/note}
      probes:
        found: {stat: "${path}"}
      properties:
        note:
          now: found.exists
          wanted: "true"
          steps:
            - run: [touch, "${path}"]
            - run: [ln, -s, "${path}", "${path}.link"]
      """;

  /** The directory of the record, for a shell. */
  static final String STATE =
      "$([ -O / ] && echo /var/lib || echo \"${XDG_STATE_HOME:-$HOME/.local/state}\")/plumb";

  final Path top;
  Project at;

  TeamFixture(Path top) {
    Needs.programs("git");
    this.top = top;
    at = new Project(top.resolve("ann"));
    at.write("plumb.yml", "keep_undo: 2\ninventory: " + at.path("hosts") + "\n");
    at.write("hosts", "[web]\none\n");
    sh("mkdir ~; git init -qb main; git remote add origin git@git.invalid:" + top);
    // A safe apply can ask the remote.
    sh("git config protocol.ssh.allow never");
  }

  String onHost(String text) {
    return text.replace("~", top + "/h/");
  }

  String[] files() {
    return top.resolve("h").toFile().list();
  }

  void sh(String script) {
    Project shell = new Project(at.file(""));
    shell.launcher.addAll(List.of("sh", "-ec"));
    String git = "git() { command git -c user.name=t -c user.email=t@example.com \"$@\"; }; ";
    assertThat(shell.plumb(git + onHost(script))).as(shell::output).isZero();
  }

  void commit() {
    sh("git add -A; git commit -qm next --allow-empty");
  }

  Project cloned(String options) {
    sh(
        "git clone -q -c protocol.ssh.allow=never %s file://$PWD ../bob; git -C ../bob remote set-url origin git@git.invalid:%s"
            .formatted(options, top));
    return new Project(top.resolve("bob"));
  }

  /** A single word stands for a task that keeps a file of that name. */
  String play(String hosts, String... tasks) {
    return onHost(
        "- hosts: %s\n  tasks:\n".formatted(hosts)
            + Stream.of(tasks)
                .map(task ->
                    task.contains(":")
                        ? task
                        : "{name: %s, copy: {dest: ~%<s, content: x}}".formatted(task))
                .map(task -> "  - " + task + "\n")
                .collect(Collectors.joining()));
  }

  void declare(String... tasks) {
    at.write("site.yml", play("all", tasks));
    commit();
  }

  String apply(String... tasks) {
    declare(tasks);
    return plumb(0, "apply site.yml");
  }

  String prune() {
    return plumb(0, "prune site.yml -y");
  }

  String plumb(int status, String line) {
    String[] words = (onHost(line) + " -c local").split(" ");
    Arrays.setAll(words, i -> words[i].matches("\\w+\\.(yml|ini)") ? at.path(words[i]) : words[i]);
    assertThat(at.plumb(words)).as(at::output).isEqualTo(status);
    return at.output().replace(top + "/h/", "~");
  }
}
