package dev.plumb.cli;

import dev.plumb.cli.command.Subcommand;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb version}: the same as {@code --version}. */
final class VersionCommand implements Subcommand<String> {

  @Override
  public Usage usage() {
    return new Usage("version", "Print the version.");
  }

  @Override
  public void declare(CommandSpec spec) {}

  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    return List.of();
  }

  @Override
  public String options(ParseResult given, ProcessEnvironment environment) {
    return line();
  }

  @Override
  public int run(String line, ProcessEnvironment environment) {
    environment.out().println(line);
    return ExitStatus.DONE.number();
  }

  /** Returns the version, with the commit that {@code src/build/commit} recorded. */
  static String line() {
    try (InputStream in = Cli.class.getResourceAsStream("commit")) {
      String commit = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
      return "plumb "
          + ProcessEnvironment.version()
          + (commit.isEmpty() ? "" : " (commit " + commit + ")");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
