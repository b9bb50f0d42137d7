package dev.plumb.tool.savedplan;

import dev.plumb.cli.Cli;
import dev.plumb.process.TestEnvironments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A project whose hosts a and b are this machine. In its files, DIR stands for its directory. */
final class PlanProject {

  private final Path folder;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  PlanProject(Path folder) throws IOException {
    this.folder = folder;
    write("hosts.yml", "all: {vars: {ansible_connection: local}, hosts: {a: {}, b: {}}}");
    write("plumb.yml", "{inventory: DIR/hosts.yml, ansible: true}");
  }

  /** Plans these tasks on the host a. */
  int plan(String tasks) throws IOException {
    return planPlay("- hosts: a\n  tasks:\n" + tasks.indent(4));
  }

  int planPlay(String play) throws IOException {
    write("site.yml", play);
    return plumb("plan", file("site.yml").toString(), "-o", file("plan").toString());
  }

  int apply(String... options) {
    return plumb(
        Stream.concat(Stream.of("apply", "--plan", file("plan").toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  /** Runs the command that the last plan has printed. */
  int applyAsPrinted() {
    return plumb(output().replaceFirst("(?s).*To apply it:\\s+plumb ", "").strip().split(" "));
  }

  int plumb(String... words) {
    out.reset();
    PrintStream both = new PrintStream(out, true, StandardCharsets.UTF_8);
    return new Cli(TestEnvironments.of(both, both, false, Map.of(), folder, Optional.empty()))
        .run(words);
  }

  /** Returns the output of the last command. */
  String output() {
    return out.toString(StandardCharsets.UTF_8);
  }

  Path file(String name) {
    return folder.resolve(name);
  }

  String read(String name) throws IOException {
    return Files.readString(file(name));
  }

  void write(String name, String text) throws IOException {
    Files.createDirectories(file(name).getParent());
    Files.writeString(file(name), text.replace("DIR", folder.toString()));
  }
}
