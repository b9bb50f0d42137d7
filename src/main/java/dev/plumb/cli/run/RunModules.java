package dev.plumb.cli.run;

import dev.plumb.cli.option.LinkedProject;
import dev.plumb.cli.option.ProjectOptions;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.cli.option.ProjectSettings.ModuleLocations;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.internal.YieldingNames;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.catalog.ModuleJars;
import dev.plumb.project.catalog.Modules;
import dev.plumb.project.playbook.PlaybookKeywords;
import dev.plumb.project.yamlmodule.DeclaredModules;
import dev.plumb.transport.ControlMachine;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the modules that a command knows: plumb's own, and those that module files declare. */
public final class RunModules {

  private RunModules() {}

  /** Returns plumb's own modules and those beside the working directory's playbooks. */
  public static List<PlumbModule<?, ?>> find(ProcessEnvironment environment) {
    return find(List.of(environment.workingDirectory().resolve("site.yml")), environment);
  }

  /** Returns the modules that the tasks of playbooks can name. */
  public static ModuleRegistry registry(
      List<Path> playbooks, ProjectOptions project, ProcessEnvironment environment) {
    return registry(playbooks, project, jars -> compiled(jars, environment), environment);
  }

  /**
   * Returns these modules for a process that keeps its jars loaded.
   *
   * @param loader returns the modules of {@link #compiled}
   */
  public static ModuleRegistry registry(
      List<Path> playbooks,
      ProjectOptions project,
      Function<List<Value.Text>, List<PlumbModule<?, ?>>> loader,
      ProcessEnvironment environment) {
    // In a project of Ansible, a directory "modules" has another meaning.
    List<PlumbModule<?, ?>> own =
        find(project.isAnsible() ? List.of() : playbooks, loader, environment);
    return project.ansible().isPresent()
        ? new ModuleRegistry(own, project.ansible().get()::module)
        : new ModuleRegistry(own);
  }

  /**
   * Returns plumb's own modules and those beside playbooks, in roles, and in the directories and
   * jars that plumb.yml names.
   *
   * @throws BadInputException with every problem of every module file or jar
   */
  public static List<PlumbModule<?, ?>> find(List<Path> playbooks, ProcessEnvironment environment) {
    return find(playbooks, jars -> compiled(jars, environment), environment);
  }

  /** Returns plumb's own modules and those of the jars. */
  public static List<PlumbModule<?, ?>> compiled(
      List<Value.Text> jars, ProcessEnvironment environment) {
    return jars.isEmpty()
        ? Modules.all()
        : ModuleJars.add(
            Modules.all(),
            jars,
            environment.workingDirectory(),
            ControlMachine.local().user().equals("root")
                ? environment.variables().getOrDefault("SUDO_USER", "root")
                : ControlMachine.local().user());
  }

  private static List<PlumbModule<?, ?>> find(
      List<Path> playbooks,
      Function<List<Value.Text>, List<PlumbModule<?, ?>>> loader,
      ProcessEnvironment environment) {
    ModuleLocations locations = ProjectSettings.moduleLocations(environment);
    List<PlumbModule<?, ?>> compiled = loader.apply(locations.jars());
    List<Path> directories =
        DeclaredModules.directories(
            Stream.concat(
                    playbooks.stream()
                        .map(file -> Optional.ofNullable(file.getParent()).orElse(Path.of(""))),
                    Stream.of(LinkedProject.PLAYBOOKS)
                        .filter(_ -> LinkedProject.isHere(environment)))
                .distinct()
                .toList(),
            locations.directories());
    if (directories.isEmpty() && locations.jars().isEmpty()) {
      return compiled;
    }
    Set<String> reserved = new HashSet<>();
    compiled.forEach(module -> reserved.addAll(module.info().names()));
    reserved.addAll(PlaybookKeywords.NAMES);
    reserved.removeIf(YieldingNames::contains);
    compiled.stream()
        .filter(module -> !Modules.isBuiltIn(module))
        .forEach(module -> reserved.addAll(module.info().names()));
    List<PlumbModule<?, ?>> all = new ArrayList<>(compiled);
    all.addAll(DeclaredModules.read(directories, reserved));
    return withoutReplaced(all);
  }

  /** As in a registry, the last module of a name counts. */
  private static List<PlumbModule<?, ?>> withoutReplaced(List<PlumbModule<?, ?>> modules) {
    Set<String> taken = new HashSet<>();
    List<PlumbModule<?, ?>> kept = new ArrayList<>();
    for (PlumbModule<?, ?> module : modules.reversed()) {
      if (taken.addAll(module.info().names())) {
        kept.add(module);
      }
    }
    return List.copyOf(kept.reversed());
  }
}
