package dev.plumb.fleet;

import dev.plumb.engine.hook.ActionJournal;
import dev.plumb.fleet.files.ProjectFiles;
import dev.plumb.fleet.key.RunKey;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import io.nats.client.KeyValue;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records in the broker which actions of a run began, each before it begins, so that no worker
 * repeats one. Any thread may call it.
 */
final class ActionRecords implements ActionJournal {

  private static final String DONE = "done";

  private final Bus bus;
  private final KeyValue actions;
  private final String run;
  private final RunKey key;
  private final String attempt;
  private final ProjectFiles files;

  /** How often this attempt began each action: a task with retries repeats its own. */
  private final Map<String, Integer> counts = new ConcurrentHashMap<>();

  /**
   * @param attempt identifies this attempt to run a unit
   * @param folder the project's files
   */
  ActionRecords(Bus bus, String run, RunKey key, String attempt, Path folder) {
    this.bus = bus;
    this.actions = bus.actions();
    this.run = run;
    this.key = key;
    this.attempt = attempt;
    this.files = new ProjectFiles(folder);
  }

  @Override
  public Earlier beginAction(HostName host, String action) {
    String name = name(host, action);
    String entry = entry(name, counts.merge(name, 1, Integer::sum));
    try {
      bus.ask(() -> actions.create(entry, Bytes.utf8(attempt).toArray()));
      return Earlier.NOTHING;
    } catch (Bus.RefusedRequestException e) {
      if (!e.isConflict()) {
        throw e;
      }
      String begun =
          bus.find(actions, entry)
              .map(found -> new String(found.getValue(), StandardCharsets.UTF_8))
              .orElse("");
      // This attempt's own request may have been repeated.
      return begun.equals(attempt)
          ? Earlier.NOTHING
          : begun.equals(DONE) ? Earlier.DONE : Earlier.UNKNOWN;
    }
  }

  @Override
  public void endAction(HostName host, String action) {
    String name = name(host, action);
    bus.ask(
        () -> actions.put(entry(name, counts.getOrDefault(name, 1)), Bytes.utf8(DONE).toArray()));
  }

  /** Workers may keep the project's files in different directories. */
  private String name(HostName host, String action) {
    return host + " " + files.withoutFolder(action).replaceAll("\\d+:", "");
  }

  private String entry(String name, int count) {
    return run + "." + key.digest(count + " " + name);
  }
}
