package dev.plumb.tool.lint;

import dev.plumb.diagnostic.SourceText;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The files, roles and declared variables of loaded playbooks. It opens no file. */
final class LoadedFiles {

  private final Set<SourceText> sources = new LinkedHashSet<>();
  private final Set<String> playbookFiles = new LinkedHashSet<>();
  private final Set<String> roleFolders = new LinkedHashSet<>();
  private final Set<String> declared = new LinkedHashSet<>();
  private final Set<String> own = new LinkedHashSet<>();
  private boolean hasIncludes;

  LoadedFiles(List<Playbook> playbooks) {
    for (Playbook playbook : playbooks) {
      playbookFiles.add(playbook.file());
      playbook.plays().forEach(this::add);
    }
  }

  private void add(Play play) {
    sources.add(play.place().source());
    playbookFiles.add(play.place().source().name());
    declared.addAll(play.roleDefaults().map().keySet());
    own.addAll(play.vars().map().keySet());
    own.addAll(play.roleVars().map().keySet());
    play.prompts().forEach(prompt -> own.add(prompt.name()));
    play.vars().map().values().forEach(value -> sources.add(value.place().source()));
    play.roleVars().map().values().forEach(value -> sources.add(value.place().source()));
    for (Value value : play.roleDefaults().map().values()) {
      // Only its defaults lead to a role without tasks.
      if (sources.add(value.place().source())) {
        String file = value.place().source().name();
        roleFolders.add(file.substring(0, Math.max(0, file.lastIndexOf("/defaults/"))));
      }
    }
    play.tasks().forEach(this::add);
    play.handlers().forEach(this::add);
  }

  private void add(Task task) {
    sources.add(task.location().place().source());
    task.location().role().ifPresent(this::add);
    hasIncludes |= task.include().isPresent();
    if (task.has(ModuleTrait.VALIDATES_ARGUMENTS)
        && task.args() instanceof Value.Entries args
        && args.map().get("argument_spec") instanceof Value.Entries options) {
      declared.addAll(options.map().keySet());
    }
  }

  /** A play lacks the variables of the roles that it includes. */
  private void add(Role role) {
    if (roleFolders.add(role.folder())) {
      declared.addAll(role.defaults().map().keySet());
      own.addAll(role.vars().map().keySet());
      sources.add(role.defaults().place().source());
      sources.add(role.vars().place().source());
    }
  }

  Set<SourceText> sources() {
    return sources;
  }

  /** Returns the defaults and arguments of the roles, which an inventory can set. */
  Set<String> declared() {
    return declared;
  }

  /** Returns the variables of plays and roles that only the command line overrides. */
  Set<String> own() {
    return own;
  }

  /** Returns whether a run may load more roles. */
  boolean hasIncludes() {
    return hasIncludes;
  }

  List<Path> roles() {
    return roleFolders.stream().map(Path::of).toList();
  }

  /** Returns the directories of the playbooks, also of imported ones. */
  List<Path> playbookFolders() {
    return playbookFiles.stream()
        .filter(file -> !file.isEmpty())
        .map(file -> Path.of(file).toAbsolutePath().resolveSibling(""))
        .distinct()
        .toList();
  }

  /** Returns the directories in which the tasks find their templates by default. */
  List<Path> templateFolders() {
    List<Path> folders = new ArrayList<>();
    roles().forEach(role -> folders.add(role.resolve("templates")));
    for (Path folder : playbookFolders()) {
      folders.add(folder.resolve("templates"));
      // The first differs from the second if the directory is a link.
      folders.add(folder.resolve("../templates"));
      folders.add(folder.resolveSibling("templates"));
    }
    return folders;
  }
}
