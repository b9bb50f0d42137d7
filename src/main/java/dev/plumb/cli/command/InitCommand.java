package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.process.ExitStatus;
import dev.plumb.cli.process.ProcessEnvironment;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** {@code plumb init}: writes a project into a directory. */
public final class InitCommand implements Subcommand<Path> {

  @Override
  public Usage usage() {
    return new Usage("init", "Write an editable copy of the cluster's project.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "0..1", "DIRECTORY", "Where to write it (default: here).");
    Flags.flag(spec, "Write the playbooks, templates and inventory of the cluster.", "--cluster");
  }

  /** The settings of the working directory belong to another project. */
  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    return List.of();
  }

  @Override
  public Path options(ParseResult given, ProcessEnvironment environment) {
    if (!Flags.has(given, "--cluster")) {
      throw new ParameterException(
          given.commandSpec().commandLine(), "Missing required option: '--cluster'");
    }
    return Path.of(Flags.positionals(given).stream().findFirst().orElse("."));
  }

  @Override
  public int run(Path directory, ProcessEnvironment environment) {
    int files =
        ClusterProject.shippedWith(environment.home())
            .writeTo(environment.workingDirectory().resolve(directory).normalize());
    environment
        .out()
        .print(
            """
            Wrote %d files to %s. Next, in that directory:
                1. Edit inventory/hosts.yml: your hosts, the login, and the sources of the programs.
                2. plumb up -C    shows what would change
                3. plumb up       brings up the cluster
            cluster.md there is the manual.
            """
                .formatted(files, directory));
    return ExitStatus.DONE.number();
  }
}
