package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tasks that overwrite each other are refused before any change, and sequences are not. */
@Tag("slow")
class ConflictingTasksTest {

  private static final String SUMMARY = "Tasks overwrite each other";
  private static final String KEY = "authorized_key: {user: ME, path: @/keys, manage_dir: false, ";

  private final Path root;
  private final LocalCheckout project;

  ConflictingTasksTest(@TempDir Path root) throws IOException {
    this.root = root;
    this.project = new LocalCheckout(root);
    Files.writeString(root.resolve("f"), "a=1\nb=2\n");
    Files.writeString(root.resolve("one.conf"), "1\n");
    Files.writeString(root.resolve("two.conf"), "2\n");
    Files.writeString(root.resolve("ann.pub"), "ssh-ed25519 AAAA ann\n");
    Files.writeString(root.resolve("bob.pub"), "ssh-ed25519 BBBB bob");
  }

  /** Declares tasks that "++" separates, and a handler that appends to the file "ran". */
  private void declare(String tasks) throws IOException {
    Files.writeString(
        root.resolve("site.yml"),
        """
        - hosts: all
          gather_facts: false
          tasks:
          - %s
          handlers:
          - {name: h, shell: echo >>@/ran}
        """
            .formatted(String.join("\n  - ", tasks.split(" \\+\\+ ")))
            .replace("KEY", KEY)
            .replace("ME", System.getProperty("user.name"))
            .replace("@", root.toString()));
  }

  private String run(int status, String command, String... options) {
    assertThat(project.run(command, options)).as(project::output).isEqualTo(status);
    return project.output().replace(root.toString(), "@").replaceAll("\\s+", " ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "blockinfile: {path: @/f, block: x} ++ blockinfile: {path: @/f, block: z}",
        "{blockinfile: {path: @/f, block: '${item}'}, loop: [x, z]}",
        "blockinfile: {path: @/f, block: x} ++ command: id ++ blockinfile: {path: @/f, block: z}",
        "{blockinfile: {path: @/n, create: true, marker: '# {mark}', block: '${item}'}, loop: [x, z]}",
        "lineinfile: {path: @/f, regexp: ^a, line: a=2} ++ lineinfile: {path: @/f, regexp: '^a=', line: a=3}",
        "lineinfile: {path: @/f, regexp: ^c, line: c=1} ++ lineinfile: {path: @/f, regexp: ^cd, line: cd=1}",
        "{lineinfile: {path: @/n, create: true, regexp: ^a, line: 'a=${item}'}, loop: [1, 2]}",
        "{lineinfile: {path: @/f, regexp: '^k${item % 400}=', line: 'k${item % 400}=${item}'}, loop: '${0..400}'}",
        "lineinfile: {path: @/f, line: c=1} ++ replace: {path: @/f, regexp: c=1, replace: c=2}",
        "{ini_file: {path: @/n, section: s, option: o, value: '${item}'}, loop: [1, 2]}",
        "{pam_limits: {dest: @/f, domain: u, limit_type: soft, limit_item: nofile, value: '${item}'}, loop: [1, 2]}",
        "copy: {dest: @/f, content: x} ++ debug: {msg: m} ++ copy: {dest: @/f, content: z}",
        "copy: {dest: @/n, src: one.conf} ++ copy: {dest: @/n, src: two.conf}",
        "file: {path: @/d, state: directory} ++ {copy: {dest: @/d/n, content: '${item}'}, loop: [x, z]}",
        "lineinfile: {path: @/f, line: c=1} ++ copy: {dest: @/f, content: x}",
        "lineinfile: {path: @/f, line: c=1} ++ copy: {dest: @/f, content: \"a=1\\nb=2\\n\"}",
        "copy: {dest: @/n, content: x, mode: '0644'} ++ file: {path: @/n, mode: '0600'}",
        "{file: {path: @/l, state: link, src: '@/${item}.conf'}, loop: [one, two]}",
        "KEYkey: ssh-ed25519 AAAA} ++ KEYkey: ssh-ed25519 BBBB, exclusive: true}",
        "KEYkey: ssh-ed25519 AAAA, exclusive: true} ++ KEYkey: ssh-ed25519 BBBB}",
        "{sysctl: {name: vm.swappiness, value: '${item}', sysctl_file: @/f, reload: false}, loop: [1, 2]}"
      })
  void refusesBeforeAnyChange(String tasks) throws IOException {
    declare("copy: {dest: @/first, content: x} ++ " + tasks);

    assertThat(run(3, "apply")).contains(SUMMARY);
    assertThat(root.resolve("first")).doesNotExist();
    assertThat(root.resolve("f")).hasContent("a=1\nb=2\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "copy: {dest: @/n, content: x} ++ command: cat @/n ++ copy: {dest: @/n, content: z}",
        "copy: {dest: @/n, content: x} ++ {command: id, when: false} ++ copy: {dest: @/n, content: z}",
        "copy: {dest: @/n, content: x} ++ copy: {src: @/n, dest: @/m, remote_src: true} ++ copy: {dest: @/n, content: z}",
        "blockinfile: {path: @/f, block: x} ++ command: cat @/f ++ blockinfile: {path: @/f, block: z}",
        "copy: {dest: @/n, content: x} ++ file: {path: @/n, state: absent} ++ copy: {dest: @/n, content: z}",
        "lineinfile: {path: @/f, line: c} ++ lineinfile: {path: @/f, line: c, state: absent}",
        "lineinfile: {path: @/f, regexp: ^a, state: absent} ++ lineinfile: {path: @/f, line: a=2}",
        "{copy: {dest: @/n, content: '${item}'}, loop: [x, z], when: item == 'z'}",
        "{shell: echo x, register: r} ++ {copy: {dest: @/n, content: '${item}'}, loop: [x, z], when: item == r.stdout}",
        "copy: {dest: @/n, content: x} ++ copy: {dest: @/n, content: x}",
        "copy: {dest: @/n, content: x, force: false} ++ copy: {dest: @/n, content: z}",
        "copy: {dest: @/n, content: x} ++ {copy: {dest: @/n, content: z}, check_mode: true}",
        "file: {path: @/d, state: directory} ++ {copy: {dest: @/d, src: '${item}.conf'}, loop: [one, two]}",
        "command: mkdir -p @/d ++ {copy: {dest: @/d, src: '${item}.conf'}, loop: [one, two]}",
        "{blockinfile: {path: @/f, marker: '# {mark} ${item}', block: '${item}'}, loop: [x, z]}",
        "{ini_file: {path: @/n, section: s, option: o, values: ['${item}'], exclusive: false}, loop: [1, 2]}",
        "file: {path: @/f, mode: '0644'} ++ lineinfile: {path: @/f, line: c} ++ file: {path: @/f, mode: '0444'}",
        "{block: [copy: {dest: @/n, content: x}], always: [copy: {dest: @/n, content: z}]}",
        "copy: {dest: @/n, content: x} # noqa: conflicting-tasks ++ copy: {dest: @/n, content: z}"
      })
  void acceptsASequence(String tasks) throws IOException {
    declare(tasks);

    assertThat(run(0, "apply") + run(0, "apply")).doesNotContain(SUMMARY);
  }

  @Test
  void namesBothPlacesAlsoWithoutTheCheck() throws IOException {
    declare(
        "{name: one, blockinfile: {path: @/f, block: x}} ++ blockinfile: {path: @/f, block: z}");

    assertThat(run(3, "apply", "--no-safe"))
        .contains("site.yml:5", "This task undoes the task \"one\" at", "site.yml:4")
        .contains("Both write the same block of @/f. Each block needs its own \"marker\"");
    assertThat(root.resolve("f")).content().contains("\nx\n");
  }

  @Test
  void onlyWarnsInAnsibleContent() throws IOException {
    declare("copy: {dest: @/n, content: x} ++ copy: {dest: @/n, content: z}");

    assertThat(run(0, "apply", "--ansible")).contains(SUMMARY);
    assertThat(root.resolve("n")).hasContent("z");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{KEYkey: '${item}', exclusive: true}, loop: [ssh-ed25519 AAAA ann, ssh-ed25519 BBBB bob]}",
        "{KEYkey: 'file://@/${item}.pub', exclusive: true}, loop: [ann, bob]}"
      })
  void keepsTheKeysOfAllExclusiveItems(String task) throws IOException {
    Files.writeString(root.resolve("keys"), "ssh-ed25519 CCCC eve\n");
    declare(task);

    run(0, "apply");

    assertThat(root.resolve("keys")).hasContent("ssh-ed25519 AAAA ann\nssh-ed25519 BBBB bob\n");
    run(0, "check", "--no-lookahead");
  }

  @Test
  void findsAFileWithItsLaterEditsInSync() throws IOException {
    String tasks =
        "copy: {dest: @/other, content: %s} ++ {copy: {dest: @/n, content: \"a\\n\"}, notify: h} ++ {lineinfile: {path: @/n, line: %s}, notify: h}";
    declare(tasks.formatted("x", "b"));
    run(0, "apply");

    run(0, "check");
    run(0, "check", "--no-lookahead");
    declare(tasks.formatted("z", "b"));
    assertThat(run(0, "apply")).contains("changed=1");
    assertThat(root.resolve("ran")).content().isEqualTo("\n");

    declare(tasks.formatted("z", "c"));
    run(0, "apply");
    assertThat(root.resolve("n")).hasContent("a\nc\n");
    assertThat(root.resolve("ran")).content().isEqualTo("\n\n");
  }

  @Test
  void mergesALaterEditThatUsesFacts() throws IOException {
    declare(
        "copy: {dest: @/n, content: x} ++ lineinfile: {path: @/n, line: '${ansible_facts.system}'}");
    Path playbook = root.resolve("site.yml");
    Files.writeString(playbook, Files.readString(playbook).replace("facts: false", "facts: true"));
    run(0, "apply");

    run(0, "check");
    run(0, "check", "--no-lookahead");
  }

  @Test
  void comparesTheTasksOfPlaysUnlessAnotherIsBetweenThem() throws IOException {
    String play = "- {hosts: all, gather_facts: false, tasks: [%s]}\n";
    String write = play.formatted("copy: {dest: " + root + "/n, content: %s}");
    Path playbook = root.resolve("site.yml");

    Files.writeString(playbook, write.formatted("x") + write.formatted("z"));
    assertThat(run(3, "apply")).contains(SUMMARY);

    Files.writeString(playbook, write.formatted("x") + play.formatted("") + write.formatted("z"));
    run(0, "apply");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          debug: {msg: m}                    | 1
          stat: {path: @/f}                  | 1
          command: id                        | 3
          {debug: {msg: m}, changed_when: true, notify: h} | 3
          """)
  void runsNoHandlerForAFileThatEndsAsItBegan(String between, int runs) throws IOException {
    declare(
        "{lineinfile: {path: @/f, regexp: ^a, state: absent}, notify: h} ++ %s ++ {lineinfile: {path: @/f, line: a=2}, notify: h}"
            .formatted(between));

    for (int i = 0; i < 3; i++) {
      run(0, "apply");
    }

    assertThat(root.resolve("ran")).content().hasSize(runs);
  }
}
