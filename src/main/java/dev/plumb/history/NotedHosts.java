package dev.plumb.history;

import dev.plumb.diagnostic.SourceText;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.playbook.Play;
import dev.plumb.playbook.Playbook;
import dev.plumb.playbook.Task;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.ProjectDirectory;
import dev.plumb.value.HostName;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The hosts on which an earlier apply of the same playbooks noted all tasks. Later runs note only
 * changes, so that a run without any costs nothing.
 *
 * <p>A run that is killed leaves no notes of its changes. So the first change makes this list
 * invalid for all playbooks, and the next apply of each notes all tasks again.
 */
public final class NotedHosts implements Predicate<HostName>, EventSink {

  private static final String FOLDER = "applied";

  private final ProcessEnvironment environment;
  private final Path file;
  private final Set<String> hosts;
  private boolean isValid = true;

  public NotedHosts(List<Playbook> playbooks, RunOptions options, ProcessEnvironment environment) {
    // Tags and --start-at-task leave tasks out, which are then not noted.
    int hash =
        options.extraVars().hashCode()
            + 31 * options.tags().wanted().hashCode()
            + options.tags().unwanted().hashCode();
    Set<SourceText> sources = new HashSet<>();
    for (Playbook playbook : playbooks) {
      for (Play play : playbook.plays()) {
        sources.add(play.place().source());
        hash += play.tasks().size();
        for (Task task : play.tasks()) {
          sources.add(task.location().place().source());
        }
      }
    }
    for (SourceText source : sources) {
      hash += source.name().hashCode() ^ source.text().hashCode();
    }
    this.environment = environment;
    this.file =
        environment
            .workingDirectory()
            .resolve(ProjectDirectory.NAME)
            .resolve(FOLDER)
            .resolve(Integer.toHexString(hash));
    this.hosts = new TreeSet<>(read(file));
  }

  private static List<String> read(Path file) {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException _) {
      // Then everything is noted again.
      return List.of();
    }
  }

  /** Returns whether all tasks are to be noted on a host. */
  @Override
  public boolean test(HostName host) {
    return !hosts.contains(host.value());
  }

  @Override
  public void accept(Event event) {
    if (event instanceof Event.HostBusy && isValid) {
      isValid = false;
      File[] lists = file.resolveSibling("").toFile().listFiles();
      for (File list : lists == null ? new File[0] : lists) {
        boolean _ = list.getName().matches("[0-9a-f]{1,8}") && list.delete();
      }
    } else if (event instanceof Event.RunEnded ended) {
      add(ended);
    }
  }

  /** Adds the hosts on which a run finished, and removes the others. */
  private void add(Event.RunEnded ended) {
    boolean more = !isValid;
    for (Map.Entry<HostName, HostSummary> host : ended.hosts().entrySet()) {
      boolean finished = !ended.interrupted() && !host.getValue().isUnfinished();
      String name = host.getKey().value();
      more |= finished ? hosts.add(name) : hosts.remove(name);
    }
    if (more) {
      try {
        ProjectDirectory.create(FOLDER, environment);
        Files.write(file, hosts);
      } catch (IOException _) {
        // The next run notes everything again.
      }
    }
  }
}
