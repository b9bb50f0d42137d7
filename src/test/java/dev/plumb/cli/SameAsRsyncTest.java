package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.Needs;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares {@code synchronize} with rsync on generated trees, rules and options. {@code
 * -Dplumb.trees=N} tries more.
 */
@Tag("slow")
class SameAsRsyncTest {
  private static final List<String> NAMES = List.of("a", "b", "c d", "x.log", "y.txt", ".env");
  private static final List<String> PATTERNS =
      List.of(
          "a",
          "/a",
          "b/",
          "/b/",
          "*.log",
          "a/*",
          "a/**",
          "b/***",
          "**/y.txt",
          "a/b",
          "/a/x.log",
          "c d",
          "[xy].*",
          "?",
          "*/",
          ".env",
          ".*",
          "/src/a",
          "src/b",
          "a/**/x.log");

  @TempDir private Path folder;
  private final Random random = new Random();

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("plumb.trees", 12));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void leavesTheSameTree(int seed) throws IOException {
    Needs.programs("rsync");
    assumeTrue(shell("[ $(umask) = 0022 ]").succeeded(), "needs the umask 022");
    random.setSeed(new Random(seed).nextLong());
    String src = folder + "/from/src" + pick(List.of("", "/"));
    fill(folder.resolve("from/src"), 3, true);
    filter(folder.resolve("from"));
    fill(folder.resolve(src.endsWith("/") ? "ours/to" : "ours/to/src"), random.nextInt(4), false);
    filter(folder.resolve("ours"));
    assertThat(shell("cp -a ours theirs").succeeded()).isTrue();
    // Those of Ansible's module. The files of a test have equal times.
    List<String> rsync = new ArrayList<>(List.of("rsync --delay-updates -F --archive --checksum"));
    StringBuilder task = new StringBuilder("src: %s, dest: %s/ours/to".formatted(src, folder));
    for (String option :
        List.of(
            "70;delete: true;--delete-after",
            "10;existing_only: true;--existing",
            "20;perms: false;--no-perms",
            "20;links: false;--no-links")) {
      String[] parts = option.split(";", 3);
      if (random.nextInt(100) < Integer.parseInt(parts[0])) {
        task.append(", ").append(parts[1]);
        rsync.add(parts[2]);
      }
    }
    List<String> options =
        Stream.generate(() ->
                pick(List.of(
                        "--exclude='%s'",
                        "--exclude '%s'", "--include='%s'", "--filter='P %s'", "-a"))
                    .replace("%s", pick(PATTERNS)))
            .limit(random.nextInt(4))
            .toList();
    rsync.addAll(options);
    task.append(
        options.stream()
            .map(each -> '"' + each + '"')
            .collect(Collectors.joining(", ", ", rsync_opts: [", "]")));
    String given = task + "\n" + shell("grep -r --include=.rsync-filter . from ours").out();

    Exec.Exited theirs = shell(String.join(" ", rsync) + " " + src + " theirs/to");
    Project project = new Project(folder);
    int status = project.run("apply", "- synchronize: {" + task + "}", "--ansible");

    assertThat(theirs.status()).as(given + theirs.err()).isZero();
    assertThat(status).as(given + project.output()).isZero();
    assertThat(tree("ours")).as(given).containsExactlyInAnyOrderElementsOf(tree("theirs"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--chmod=D750,F640 --chown=daemon:adm",
        "--chmod=Dg+s,ug+w,Fo-r,+X --chown=:adm",
        "--chmod F600 --chown daemon --bwlimit=1000 --timeout=30",
        "--no-perms --chmod=ugo=rwX",
        "--exclude-from=patterns --delete",
        "--include-from patterns --exclude=* --delete-after",
        "--exclude=*.log --delete-excluded"
      })
  void followsAUsualOption(String options) {
    Needs.programs("rsync");
    Needs.root();
    assumeTrue(shell("[ $(umask) = 0022 ]").succeeded(), "needs the umask 022");
    Project project = new Project(folder);
    Stream.of("src/a", "src/x.log", "src/old/b", "ours/a", "ours/y.log", "ours/other", "ours/old/c")
        .forEach(name -> project.write(name, name));
    IntStream.range(0, 12).forEach(i -> project.write("src/new/deep/" + i, ""));
    project.write("patterns", "# logs\n\n*.log\n+ a\n");
    shell("chmod 700 src/a; cp -a ours theirs");
    String task =
        "- synchronize: {src: src/, dest: %s/ours, rsync_opts: ['%s']}".formatted(folder, options);

    assertThat(shell("set -f; rsync -a --checksum " + options + " src/ theirs").succeeded())
        .isTrue();
    assertThat(project.run("apply", task)).as(project::output).isZero();

    String list = "cd %s && find . -printf '%%p %%m %%u:%%g\\n' | sort";
    assertThat(shell(list.formatted("ours")).out())
        .isEqualTo(shell(list.formatted("theirs")).out());
    assertThat(project.run("check", task, "--ansible")).as(project::output).isZero();
  }

  @Test
  void replacesEntriesOfAnotherType() {
    Project project = new Project(folder);
    Stream.of("src/a/file", "src/b", "to/a", "to/b/file")
        .forEach(name -> project.write(name, name));
    shell("ln -s src current");

    assertThat(
            project.run(
                "apply",
                "- synchronize: {src: current/, dest: %s/to, delete: true}".formatted(folder)))
        .as(project::output)
        .isZero();
    assertThat(tree("to")).isEqualTo(tree("src"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"src/a/b/.rsync-filter", "to/.rsync-filter", ".rsync-filter"})
  void refusesAnUnknownRuleBeforeAnyChange(String file) {
    Project project = new Project(folder);
    Stream.of("src/new", "to/upload").forEach(name -> project.write(name, ""));
    project.write(file, ":- .gitignore\r\n");
    List<String> before = tree("to");

    assertThat(
            project.run(
                "apply", "- synchronize: {src: src/, dest: %s/to, delete: true}".formatted(folder)))
        .isNotZero();
    assertThat(project.output())
        .contains("does not support the rule \":- .gitignore\" in a file .rsync-filter");
    assertThat(tree("to")).isEqualTo(before);
  }

  @Test
  void copiesVaultFilesAsTheyAreAndNamesWhatItDoesNotCopy() {
    Project project = new Project(folder);
    project.write("src/secret", "$ANSIBLE_VAULT;1.1;AES256\n3030\n");

    assertThat(
            project.run(
                "apply",
                "- synchronize: src=src/ dest=%s/to group=no".formatted(folder),
                "--ansible"))
        .as(project::output)
        .isZero();
    assertThat(project.output()).contains("does not follow: owner, times.");
    assertThat(tree("to")).isEqualTo(tree("src"));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /**
   * Names with a dot are files or links. The host's directories have 0755, because plumb does not
   * restore that mode.
   */
  private void fill(Path directory, int depth, boolean isSource) throws IOException {
    Files.createDirectories(directory);
    filter(directory);
    for (String name : NAMES) {
      Path path = directory.resolve(name);
      if (depth == 0 || random.nextInt(5) < 2) {
        continue;
      }
      if (!name.contains(".")) {
        fill(path, depth - 1, isSource);
        Files.setAttribute(path, "unix:mode", isSource ? pick(List.of(0755, 0700, 0775)) : 0755);
      } else if (random.nextInt(5) == 0) {
        Files.createSymbolicLink(path, Path.of(pick(List.of("nowhere", "../y.txt"))));
      } else {
        Files.writeString(path, pick(List.of("one", "two")));
        Files.setAttribute(path, "unix:mode", pick(List.of(0644, 0600, 0775)));
      }
    }
  }

  private void filter(Path directory) throws IOException {
    if (random.nextInt(4) == 0) {
      Files.write(
          directory.resolve(".rsync-filter"),
          Stream.generate(() ->
                  pick(List.of("- ", "- ", "exclude ", "+ ", "P ", "hide ", "R ", "S_", "# "))
                      + pick(PATTERNS))
              .limit(3)
              .toList());
    }
  }

  private List<String> tree(String name) {
    return shell("cd " + name + " && find . -printf '%p %y %m %l\\n' && grep -r . .")
        .out()
        .lines()
        .sorted()
        .toList();
  }

  private Exec.Exited shell(String line) {
    return (Exec.Exited)
        LocalModuleRunner.run(Command.of("sh", "-c", "cd \"$0\" && " + line, folder.toString()));
  }
}
