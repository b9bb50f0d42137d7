package dev.plumb.engine.drift;

import dev.plumb.engine.hook.RunOwner;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Canonical;
import dev.plumb.value.HostName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The tests of a playbook that have passed on a host when they last ran. The record has them as one
 * entry that claims no thing of the host, so an older plumb carries it along.
 *
 * @param questions by each of the {@link TaskUse#keys} of a task: the digests of its calls
 */
public record PassedTests(Map<String, Set<String>> questions) {

  public static final PassedTests NONE = new PassedTests(Map.of());

  /** The digest is short, so that a password among the arguments cannot be found by it. */
  public static String digest(Object question) {
    return Digests.fast(Canonical.text(question)).substring(0, 4);
  }

  /** Returns the calls of a task, also if either its name or its arguments were edited. */
  public Set<String> of(Task task) {
    return TaskUse.keys(task).reversed().stream()
        .flatMap(key -> Stream.ofNullable(questions.get(key)))
        .findFirst()
        .orElse(Set.of());
  }

  /** Several hosts of an inventory may be one machine. */
  static String entry(RunOwner owner, HostName host) {
    return "t"
        + Digests.fast(String.join("\n", owner.project(), owner.playbook(), host.value()))
            .substring(0, 12);
  }

  static PassedTests read(AppliedCall entry) {
    Map<String, Set<String>> questions = new HashMap<>();
    entry
        .declaration()
        .found()
        .forEach((key, all) -> questions.put(key, new TreeSet<>(List.of(all.split(":")))));
    return new PassedTests(questions);
  }

  /** Returns the line of the record. */
  String stored(String entry) {
    Map<String, String> found = new TreeMap<>();
    questions.forEach((key, all) -> found.put(key, String.join(":", all)));
    return RecordLog.call(
        AppliedCall.State.KEPT,
        RecordLog.NOW,
        new Declaration(
            entry, List.of(new Claim("tests:" + entry, "", "", Claim.Extent.EXACT)), found));
  }
}
