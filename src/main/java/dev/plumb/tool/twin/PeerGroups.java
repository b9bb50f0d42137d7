package dev.plumb.tool.twin;

import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the groups whose members need each other: a play on a member lists the group, in a task, a
 * template or a variable that these name. It reads texts, because twins are chosen before any fact
 * is known. A wrong find only costs a twin.
 */
public final class PeerGroups {
  private static final int MAX_FILES = 2_000;
  private static final int MAX_FILE_BYTES = 1 << 20;
  private static final Pattern WORD = Pattern.compile("[\\w.-]+");
  private static final Pattern GROUP =
      Pattern.compile(
          "\\b(?:groups\\s*(?:\\[|\\.get\\()\\s*['\"]|groups\\.(?!get\\()|hosts\\(['\"])([\\w-]+)");
  private static final Pattern OWN_HOSTS =
      Pattern.compile("\\b(?:ansible_play_(?:hosts|batch)|play_hosts|groups\\s*\\[\\s*\\w)");

  private final Map<String, List<Value>> variables = new HashMap<>();
  private final Map<String, List<Path>> files = new HashMap<>();
  private final Deque<String> unread = new ArrayDeque<>();
  private final Set<Path> folders = new HashSet<>();

  private PeerGroups() {}

  /** Returns the sets of hosts that need each other in a play on some hosts. */
  public static List<List<HostName>> of(Play play, List<HostName> hosts, Inventory inventory) {
    if (hosts.isEmpty()) {
      return List.of();
    }
    PeerGroups search = new PeerGroups();
    Stream.of(play.vars(), play.roleVars(), play.roleDefaults())
        .forEach(all -> search.define(all.map()));
    search.define(inventory.vars().getOrDefault(hosts.getFirst(), Map.of()));
    play.writtenTasks().forEach(search::add);
    List<List<HostName>> found = new ArrayList<>();
    while (!search.unread.isEmpty()) {
      String text = search.unread.pop();
      if (OWN_HOSTS.matcher(text).find()) {
        found.add(hosts);
      }
      GROUP
          .matcher(text)
          .results()
          .map(name ->
              name.group(1).equals("all")
                  ? inventory.hosts()
                  : inventory.groups().getOrDefault(name.group(1), List.of()))
          .filter(members -> !Collections.disjoint(members, hosts))
          .forEach(found::add);
      WORD.matcher(text).results().forEach(word -> search.follow(word.group()));
    }
    return found.stream().filter(members -> members.size() > 1).distinct().toList();
  }

  private void define(Map<String, Value> more) {
    more.forEach(
        (name, value) -> variables.computeIfAbsent(name, _ -> new ArrayList<>()).add(value));
  }

  private void add(Task task) {
    define(task.inherited().vars().map());
    read(task.args());
    task.loop().ifPresent(loop -> read(loop.over()));
    task.inherited().when().forEach(condition -> read(condition.expression()));
    task.inherited().options().delegateTo().ifPresent(this::read);
    Path folder =
        Path.of(task.location().role().map(role -> role.folder()).orElse(task.location().folder()));
    Stream.of(folder.resolve("templates"), folder.resolve("tasks"), Path.of("templates"))
        .filter(each -> folders.add(each) && Files.isDirectory(each))
        .forEach(this::list);
  }

  private void list(Path folder) {
    try (Stream<Path> all = Files.walk(folder)) {
      all.limit(MAX_FILES)
          .filter(Files::isRegularFile)
          .forEach(file ->
              files
                  .computeIfAbsent(String.valueOf(file.getFileName()), _ -> new ArrayList<>())
                  .add(file));
    } catch (IOException | UncheckedIOException _) {
      // The task that needs such a file reports it.
      return;
    }
  }

  private void follow(String word) {
    Optional.ofNullable(variables.remove(word.split("[.-]", 2)[0]))
        .ifPresent(all -> all.forEach(this::read));
    Optional.ofNullable(files.remove(word)).ifPresent(all -> all.forEach(this::read));
  }

  private void read(Value value) {
    value.forEachScalar(part -> unread.add(part.toString()));
  }

  private void read(Path file) {
    try {
      if (Files.size(file) <= MAX_FILE_BYTES) {
        unread.add(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
      }
    } catch (IOException _) {
      // The task that needs such a file reports it.
      return;
    }
  }
}
