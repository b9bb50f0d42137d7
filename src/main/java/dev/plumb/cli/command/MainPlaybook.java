package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.process.PrivateFiles;
import dev.plumb.process.ProcessEnvironment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The playbook of the project in the working directory, for a command that names none. */
final class MainPlaybook {

  /** For the description of the parameter. */
  static final String DEFAULT = " (default: site.yml).";

  private static final String OF_CLUSTER = "playbooks/cluster.yml";

  private MainPlaybook() {}

  /**
   * Returns the name of the playbook, if the project has one.
   *
   * @throws BadInputException if other users can write it
   */
  static Optional<String> find(ProcessEnvironment environment) {
    Path here = environment.workingDirectory();
    Optional<String> name =
        Stream.of("site.yml", "site.yaml", OF_CLUSTER)
            // plumb's own checkout has the cluster's playbook too, and is no project.
            .filter(each -> !each.equals(OF_CLUSTER) || ProjectSettings.exist(environment))
            .filter(each -> Files.isRegularFile(here.resolve(each)))
            .findFirst();
    Optional<String> doubt =
        name.flatMap(each -> PrivateFiles.doubt(here.resolve(each), environment));
    if (doubt.isPresent()) {
      throw new BadInputException(
          "Playbook not named",
          "plumb does not choose a playbook that other users can write. %s To use it anyway, name %s in the command."
              .formatted(doubt.get(), name.orElseThrow()));
    }
    // The working directory of the process is another one only in tests.
    boolean isOwn = here.toAbsolutePath().equals(Path.of("").toAbsolutePath());
    return name.map(each -> isOwn ? each : here.resolve(each).toString());
  }

  /** Returns the arguments that a command lacks: none if it names a playbook. */
  static List<String> unlessNamed(ParseResult given, ProcessEnvironment environment) {
    if (!Flags.positionals(given).isEmpty()) {
      return List.of();
    }
    return List.of(
        find(environment)
            .orElseThrow(() ->
                new ParameterException(
                    given.commandSpec().commandLine(),
                    "Missing required parameter: 'PLAYBOOK'. This directory has no site.yml, so "
                        + remedy(environment))));
  }

  private static String remedy(ProcessEnvironment environment) {
    Path here = environment.workingDirectory().toAbsolutePath().normalize();
    return ProjectSettings.directoryAround(here)
        .filter(top -> !top.equals(here))
        .map(top ->
            "run plumb in the project's directory, after \"cd " + here.relativize(top) + "\"")
        .orElse("name a playbook");
  }
}
