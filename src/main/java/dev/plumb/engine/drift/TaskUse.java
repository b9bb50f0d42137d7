package dev.plumb.engine.drift;

import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.Task;
import dev.plumb.restore.Words;
import dev.plumb.value.Canonical;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How a task has declared a thing: enough to recognize the task when a later run skips it.
 *
 * @param keys digests of its name and of its arguments as written; an edit rarely changes both
 * @param includes the keys of the includes around it
 * @param marks the values of its loop items that are a part of the thing's name
 * @param handlers the markers of those that it notifies
 * @param declaration its digest in the record
 * @param playFile the playbook that contains its play; empty in older entries
 */
public record TaskUse(
    String name,
    String module,
    List<String> keys,
    List<String> includes,
    List<String> marks,
    List<String> handlers,
    String declaration,
    boolean writesWhole,
    String playFile) {

  public static List<String> keys(Task task) {
    String name = task.name().toString();
    // Short, so that a password among the arguments cannot be found by it. A collision only keeps a
    // leftover.
    String args = Digests.fast(task.module() + Canonical.text(task.args())).substring(0, 4);
    return ("." + name).endsWith("." + task.module())
        ? List.of(args)
        : List.of(
            args,
            Digests.fast(task.location().role().map(Role::name).orElse("") + "\n" + name)
                .substring(0, 8));
  }

  /** Returns the values in an item, and in the items of the includes around its task. */
  public static Set<String> itemValues(TaskInstance instance, Optional<Value> item) {
    Set<String> values = new TreeSet<>();
    Stream.concat(item.stream(), instance.outerItems())
        .forEach(each -> each.forEachScalar(value -> values.add(value.toString())));
    values.remove("");
    return values;
  }

  boolean isSameTask(TaskUse other) {
    return keys.getLast().equals(other.keys.getLast())
        || keys.getFirst().equals(other.keys.getFirst());
  }

  String stored() {
    return Words.join(
        name,
        module,
        Words.join(keys),
        Words.join(includes),
        Words.join(marks),
        Words.join(handlers),
        declaration,
        writesWhole ? "w" : "",
        playFile);
  }

  static TaskUse read(String stored) {
    List<String> words = Words.split(stored);
    return new TaskUse(
        words.get(0),
        words.get(1),
        Words.split(words.get(2)),
        Words.split(words.get(3)),
        Words.split(words.get(4)),
        Words.split(words.get(5)),
        words.get(6),
        !words.get(7).isEmpty(),
        words.size() > 8 ? words.get(8) : "");
  }
}
