package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.process.TestEnvironments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the {@code console} blocks of pages in their order, with the files that the pages show, and
 * compares the output. {@code -Dplumb.record=true} writes it.
 */
@Tag("slow")
class ConsoleExamplesTest {

  private static final Pattern BLOCK =
      Pattern.compile(
          "```(yaml|ftl|console)\n(?:# (\\S+\\.(?:yml|ftl))\n)?(.*?)```\n", Pattern.DOTALL);

  /** The JVM cannot change its working directory, so these arguments become absolute paths. */
  private static final Pattern FILE =
      Pattern.compile(".*\\.(yml|plan)|vault-password|inventory/\\w+");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/guide/tutorial.md",
        "docs/guide/variables.md",
        "docs/guide/templates.md",
        "docs/guide/blocks.md",
        "docs/guide/check-and-plans.md",
        "docs/guide/coming-from-ansible.md",
        "docs/guide/connections.md",
        "docs/guide/secrets.md",
        "docs/guide/troubleshooting.md",
        "docs/guide/leftovers-and-undo.md",
        "docs/guide/undeclared.md",
        "docs/guide/adopt.md",
        "docs/guide/team.md"
      })
  void printWhatThePageShows(String name) throws IOException {
    String page = Files.readString(Path.of(name));
    Matcher blocks = BLOCK.matcher(page);
    String actual = blocks.replaceAll(block -> Matcher.quoteReplacement(run(block)));
    if (Boolean.getBoolean("plumb.record")) {
      Files.writeString(Path.of(name), actual);
    }
    assertThat(Files.readString(Path.of(name))).isEqualTo(actual);
    assertThat(actual).containsPattern("```console\n(\\$ .*\n)*\\$ plumb ");
  }

  @Test
  void readmeShowsTheExampleAsItIs() throws IOException {
    assertThat(Files.readString(Path.of("README.md")))
        .contains(
            "```yaml\n" + Files.readString(Path.of("examples/motd.yml")) + "```",
            "```ftl\n" + Files.readString(Path.of("examples/motd.ftl")) + "```");
  }

  private String run(MatchResult block) {
    if (!block.group(1).equals("console")) {
      write(block.group(2), block.group(3));
      return block.group();
    }
    StringBuilder console = new StringBuilder("```console\n");
    block
        .group(3)
        .lines()
        .filter(line -> line.startsWith("$ "))
        .forEach(line ->
            console
                .append(line)
                .append('\n')
                .append(line.startsWith("$ plumb ") ? plumb(line) : shell(line)));
    return console + "```\n";
  }

  private void write(@Nullable String name, String text) {
    if (name != null) {
      try {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    }
  }

  /** The setting is relative to the directory of the process too. */
  private void resolveInventory() {
    try {
      if (Files.exists(folder.resolve("plumb.yml"))) {
        write(
            "plumb.yml",
            Files.readString(folder.resolve("plumb.yml"))
                .replaceFirst("(?m)^inventory: (?=inventory/)", "inventory: " + folder + "/"));
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private String shell(String line) {
    try {
      Process process =
          new ProcessBuilder("sh", "-c", line.substring("$ ".length()))
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .start();
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private String plumb(String line) {
    if (line.endsWith(" >/dev/null")) {
      String _ = plumb(line.replace(" >/dev/null", ""));
      return "";
    }
    List<String> words = new ArrayList<>(List.of(line.substring("$ plumb ".length()).split(" ")));
    words.replaceAll(word -> FILE.matcher(word).matches() ? folder.resolve(word).toString() : word);
    resolveInventory();
    if (words.getFirst().equals("apply")) {
      // Another build may change this machine as well.
      words.addAll(List.of("--lock-timeout", "600"));
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
    Map<String, String> variables = Map.of("HOME", folder.toString());
    new Cli(TestEnvironments.of(stream, stream, false, variables, folder, Optional.empty()))
        .run(words.toArray(String[]::new));
    return out.toString(StandardCharsets.UTF_8)
        .replaceAll(folder + "/(notes|keys|shop|jobs|site\\.conf)\\b(?!\\.yml)", "/home/ann/$1")
        .replace(folder + "/", "")
        .replace("owner " + System.getProperty("user.name") + ",", "owner ann,")
        .replaceAll(
            "last applied by \\S+ at \\S+", "last applied by ann@laptop at 2026-03-02T09:30:00Z")
        .replaceAll("(last modified on \\S+ at) \\S+", "$1 2026-03-02T11:15:00Z")
        .replaceAll("(?m)^\\.\\.\\. +localhost +waiting for .*\n", "")
        .replaceAll(
            "\\d{8}-[\\d-]+: [^/\\s]+/(\\S+ by) \\S+ at \\S+ \\(\\d+ min",
            "20260302-093000-000: ops/$1 ann@laptop at 2026-03-02T09:30:00Z (2 min")
        .replaceAll("(?m)^Runs of other projects: .*\n", "")
        .replaceAll("ed in [0-9.]+ s", "ed in 0.4 s")
        .replaceAll("\\b[0-9a-f]{64}\\b", "5d41c0de...");
  }
}
