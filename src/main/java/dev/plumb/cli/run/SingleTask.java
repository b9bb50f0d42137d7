package dev.plumb.cli.run;

import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.project.playbook.Become;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Rollout;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.TaskFlag;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A task without a playbook. */
public final class SingleTask {

  static final String FILE = "command line";

  private SingleTask() {}

  /** Builds a playbook of one play with one task. */
  public static Playbook playbook(
      String pattern,
      String module,
      String args,
      ModuleRegistry modules,
      Language language,
      String folder) {
    String beforeModule = pattern + " -m ";
    String beforeArgs = beforeModule + module + " -a ";
    SourceText line =
        new SourceText(
                SourceText.COMMAND_LINE, args.isEmpty() ? beforeModule + module : beforeArgs + args)
            .in(language);
    Value hosts = written(pattern, line, 0);
    Value name = written(module, line, beforeModule.length());
    Task task =
        Task.plain(
                module,
                args.isEmpty() ? Value.nothing() : written(args, line, beforeArgs.length()),
                name.place(),
                modules,
                Set.of(),
                folder)
            .with(TaskFlag.PRINTS_RESULT);
    return playbook(hosts, module, List.of(task));
  }

  /** Builds a playbook of one play for a pattern of the command line. */
  public static Playbook playbook(
      String pattern, String name, List<Task> tasks, Language language) {
    return playbook(
        written(pattern, new SourceText(SourceText.COMMAND_LINE, pattern).in(language), 0),
        name,
        tasks);
  }

  private static Playbook playbook(Value hosts, String name, List<Task> tasks) {
    Play play =
        new Play(
            name,
            hosts.place(),
            hosts,
            Value.map(Map.of()),
            List.of(),
            true,
            Become.UNSET,
            Rollout.DEFAULT,
            Value.Entries.EMPTY,
            Value.Entries.EMPTY,
            tasks,
            List.of(),
            Optional.empty());
    return new Playbook(FILE, List.of(play));
  }

  private static Value written(String text, SourceText line, int offset) {
    return new Value.Text(
        text, line.language().hasInterpolation(text), Place.of(line, 1, offset + 1));
  }
}
