package dev.plumb.cli.command;

import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.cli.option.RunWords;
import dev.plumb.cli.run.Inventories;
import dev.plumb.cli.run.RunModules;
import dev.plumb.cli.run.VarsPrompts;
import dev.plumb.cli.run.Wiring;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.PrivateFiles;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.prune.OtherPlaybook;
import dev.plumb.prune.ProjectScope;
import dev.plumb.tool.history.GitCheckout;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the playbooks of a project beside those of a prune. */
record OtherPlaybooks(HostOptions hosts, ProcessEnvironment environment) {
  private static final int MAX_DEPTH = 4;
  private static final Set<String> WITHOUT_PLAYBOOKS =
      Set.of(
          "roles",
          "collections",
          "ansible_collections",
          "group_vars",
          "host_vars",
          "files",
          "templates",
          "tests",
          "molecule",
          "node_modules",
          "venv");

  List<OtherPlaybook> beside(List<Playbook> named) {
    GitCheckout checkout = Wiring.checkout(named, hosts, environment);
    Path first =
        environment
            .workingDirectory()
            .resolve(named.getFirst().file())
            .toAbsolutePath()
            .normalize();
    List<OtherPlaybook> found = new ArrayList<>();
    for (Path file :
        below(
                ProjectSettings.directoryAround(first.resolveSibling("")).orElse(checkout.root()),
                MAX_DEPTH)
            .toList()) {
      String name = checkout.root().relativize(file).toString();
      if (!checkout.runs(name) && isPlaybook(file)) {
        found.add(new OtherPlaybook(name, () -> load(file)));
      }
    }
    return found;
  }

  /** A directory with its own settings or repository is another project. */
  private static Stream<Path> below(Path directory, int depth) {
    return LintTargets.entries(directory).stream()
        .filter(Files::isReadable)
        .flatMap(entry -> {
          if (!Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
            return Stream.of(entry)
                .filter(file -> file.toString().matches(".*\\.ya?ml") && Files.isRegularFile(file));
          }
          return depth == 0
                  || WITHOUT_PLAYBOOKS.contains("" + entry.getFileName())
                  || Files.exists(entry.resolve(".git"))
                  || ProjectSettings.directoryAround(entry).equals(Optional.of(entry))
              ? Stream.empty()
              : below(entry, depth - 1);
        });
  }

  /** A file with a syntax error counts if it looks like a playbook. */
  private static boolean isPlaybook(Path file) {
    return YamlReader.readFile(file, file.toString(), Place.NONE, new Diagnostics())
        .map(top ->
            top instanceof Value.Items plays
                && plays.list().stream()
                    .anyMatch(play ->
                        play instanceof Value.Entries keys
                            && keys.map().keySet().stream()
                                .anyMatch(
                                    key -> key.equals("hosts") || key.endsWith("import_playbook"))))
        .orElseGet(() -> LintTargets.isPlaybook(file));
  }

  private OtherPlaybook.Loaded load(Path file) {
    // Its modules could run programs of whoever can write it.
    if (PrivateFiles.doubt(file, environment).isPresent()) {
      throw new BadInputException("Other users can write it", file.toString());
    }
    List<Path> files = List.of(file);
    ModuleRegistry modules = RunModules.registry(files, hosts.project(), environment);
    return new OtherPlaybook.Loaded(
        Wiring.offlineEngine(modules, environment, hosts.vault(), hosts.project()),
        VarsPrompts.unanswered(
                Wiring.playbooks(
                    files, modules, hosts.vault(), hosts.project(), hosts.run().extraVars()))
            .getFirst(),
        Inventories.load(
            hosts.inventory(),
            Inventories.DEFAULT,
            files,
            hosts.vault(),
            hosts.project(),
            environment));
  }

  /** Returns the project around the playbooks of a run. */
  public ProjectScope around(List<Playbook> playbooks) {
    return new ProjectScope(
        () -> beside(playbooks), () -> RunWords.ofSameProject(hosts.words(), environment));
  }
}
