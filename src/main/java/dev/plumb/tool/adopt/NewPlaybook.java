package dev.plumb.tool.adopt;

import dev.plumb.project.playbook.Play;
import dev.plumb.value.Bytes;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes new tasks as a playbook with its files. It logs in as a play of the project does. */
final class NewPlaybook {

  private static final List<String> KEYWORDS =
      List.of("user", "connection", "port", "become_method", "become_exe", "become_flags");

  /**
   * @param file the new playbook
   * @param hosts its pattern
   * @param isTrial whether it only proves the tasks, so that one that fails must not stop the
   *     others
   */
  record Form(Path file, Value hosts, boolean isAnsible, boolean isTrial) {}

  /** The playbook first, then its sources. */
  final Map<Path, Bytes> files = new LinkedHashMap<>();

  private final Form form;
  private final List<String> lines = new ArrayList<>();
  private final Map<Integer, NewTask> byLine = new HashMap<>();

  NewPlaybook(
      Form form, Play model, boolean becomesRoot, Stream<NewTask> tasks, Redaction redaction) {
    this.form = form;
    files.put(form.file(), Bytes.EMPTY);
    lines.add("- name: " + text(stem()));
    lines.add("  hosts: " + written(form.hosts()));
    lines.add("  gather_facts: false");
    if (becomesRoot) {
      lines.add("  become: true");
    }
    addLogin(model, redaction);
    lines.add("  tasks:");
    tasks
        .distinct()
        .sorted(
            Comparator.comparing(NewTask::order)
                .thenComparing(task -> task.order() == NewTask.Order.DIRECTORY ? task.name() : ""))
        .forEach(this::add);
    files.put(form.file(), Bytes.utf8(String.join("\n", lines).stripTrailing() + "\n"));
  }

  /** Returns the task to which a line of the playbook belongs. */
  Optional<NewTask> taskAt(int line) {
    return Optional.ofNullable(byLine.get(line));
  }

  private String stem() {
    return String.valueOf(form.file().getFileName()).replaceFirst("\\.yml$", "");
  }

  private void addLogin(Play model, Redaction redaction) {
    for (String keyword : KEYWORDS) {
      // What all tasks have comes from the play.
      List<Optional<Value>> values =
          model.tasks().stream()
              .map(task -> task.inherited().connection().get("ansible_" + keyword))
              .distinct()
              .toList();
      if (!values.isEmpty() && (form.isAnsible() || !keyword.equals("connection"))) {
        values.stream()
            .flatMap(Optional::stream)
            .filter(_ -> values.stream().allMatch(Optional::isPresent))
            .min(
                Comparator.comparing(
                        (Value value) -> !value.place().source().equals(model.place().source()))
                    .thenComparingInt(value -> value.place().line()))
            .ifPresent(value ->
                lines.add("  " + keyword.replace("user", "remote_user") + ": " + written(value)));
      }
    }
    Set<String> sources = new LinkedHashSet<>();
    List<String> own = new ArrayList<>();
    model
        .vars()
        .map()
        .forEach((name, value) -> {
          if (!name.startsWith("ansible_") || !value.isScalar() || !value.place().known()) {
            return;
          }
          Path file = WorkingTree.locate(value.place().source().name());
          if (!file.equals(WorkingTree.locate(model.place().source().name()))) {
            sources.add(form.isTrial() ? file.toString() : directory().relativize(file).toString());
          } else if (!Redaction.isSecret(name, value) && !redaction.hasSecret(value.toString())) {
            own.add("    " + name + ": " + written(value));
          }
        });
    if (!sources.isEmpty()) {
      lines.add("  vars_files: " + scalar(List.copyOf(sources)));
    }
    if (!own.isEmpty()) {
      lines.add("  vars:");
      lines.addAll(own);
    }
  }

  private Path directory() {
    return Objects.requireNonNull(form.file().getParent());
  }

  private void add(NewTask task) {
    int first = lines.size() + 1;
    lines.add("    - name: " + text(task.name()));
    lines.add("      " + module(task.module()) + ":");
    task.source()
        .ifPresent(content ->
            lines.add(
                "        src: " + text(store(String.valueOf(task.args().get("dest")), content))));
    task.args().forEach((name, value) -> lines.add("        " + name + ": " + scalar(value)));
    if (form.isTrial()) {
      lines.add("      ignore_errors: true");
    }
    lines.add("");
    for (int line = first; line <= lines.size(); line++) {
      byLine.put(line, task);
    }
  }

  private String module(String name) {
    if (!form.isAnsible()) {
      return name.equals("systemd") ? "service" : name;
    }
    return (name.equals("authorized_key") ? "ansible.posix." : "ansible.builtin.") + name;
  }

  /** Adds a source, and returns its name. That means nothing to git, a template or a shell. */
  private String store(String dest, Bytes content) {
    String name = stem() + dest.replaceAll("[^\\w.@+/-]", "_").replace("/.", "/_");
    while (files.containsKey(directory().resolve("files").resolve(name))) {
      name += "_";
    }
    files.put(directory().resolve("files").resolve(name), content);
    return name;
  }

  private static String scalar(Object value) {
    return switch (value) {
      case List<?> list ->
          list.stream().map(NewPlaybook::scalar).collect(Collectors.joining(", ", "[", "]"));
      case String string -> text(string);
      default -> value.toString();
    };
  }

  /** Returns a text of the host, which must not become a template. */
  private static String text(String text) {
    boolean hasCode =
        Stream.of("{{", "{%", "{#", "${", "<#", "</#", "<@", "[#ftl", "#jinja2")
            .anyMatch(text::contains);
    return (hasCode ? "!unsafe " : "") + written(Value.text(text));
  }

  /** Returns a value of the project, with its templates. */
  private static String written(Value value) {
    return value instanceof Value.Items items
        ? items.list().stream()
            .map(NewPlaybook::written)
            .collect(Collectors.joining(", ", "[", "]"))
        : YamlWriter.write(value).strip();
  }
}
