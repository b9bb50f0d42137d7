package dev.plumb.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Generates tasks that change few files in many ways, so that they often affect each other. */
public final class DependentTasks {

  private static final List<String> FILES = List.of("a", "b", "dir/a", "dir/b", "new/a");
  private static final List<String> DIRECTORIES = List.of("dir", "new", "other");
  private static final List<String> TASKS =
      List.of(
          "copy: {dest: FILE, content: \"TEXT\\n\", mode: \"MODE\"}",
          "copy: {dest: FILE, src: FILE, remote_src: true, mode: \"MODE\"}",
          "copy: {dest: DIRECTORY, src: DIRECTORY/, remote_src: true, mode: preserve}",
          "file: {path: FILE, state: absent}",
          "file: {path: FILE, state: touch, mode: \"MODE\", access_time: preserve, modification_time: preserve}",
          "file: {path: FILE, mode: \"MODE\"}",
          "file: {path: FILE, src: FILE, state: link, force: true}",
          "file: {path: DIRECTORY, state: absent}",
          "file: {path: DIRECTORY, state: directory, mode: \"0755\"}",
          "file: {path: DIRECTORY, state: directory, recurse: true, mode: \"u=rwX,go=\"}",
          "lineinfile: {path: FILE, line: TEXT, create: true, mode: \"0600\"}",
          "lineinfile: {path: FILE, regexp: \"^TEXT\", line: TEXT}",
          "lineinfile: {path: FILE, line: TEXT, state: absent}",
          "replace: {path: FILE, regexp: TEXT, replace: TEXT}",
          "blockinfile: {path: FILE, block: TEXT, create: true, mode: \"0600\"}",
          "ini_file: {path: FILE, section: TEXT, option: TEXT, value: TEXT, mode: \"0600\"}",
          "assemble: {src: DIRECTORY, dest: FILE, mode: \"0600\"}",
          "archive: {path: DIRECTORY, dest: FILE.tar, format: tar, mode: \"0600\"}",
          "template: {src: SOURCE, dest: FILE, mode: \"MODE\"}",
          "copy: {src: SOURCE, dest: DIRECTORY/, mode: \"MODE\"}",
          "unarchive: {src: FILE.tar, dest: DIRECTORY, remote_src: true}",
          "htpasswd: {path: FILE, name: TEXT, state: absent}",
          "command: {cmd: touch new, chdir: DIRECTORY, creates: new}",
          "command: {cmd: rm a, chdir: DIRECTORY, removes: a}");

  private final Path source;
  private final Path host;
  private final Random random;

  /**
   * @param folder where a file is written that tasks copy
   * @param host the folder that the tasks change
   */
  public DependentTasks(Path folder, Path host, long seed) throws IOException {
    this.source = folder.resolve("b");
    this.host = host;
    this.random = new Random(seed);
    Files.writeString(source, "line1\n");
  }

  /** Creates some of the files. */
  void createFiles() throws IOException {
    Files.createDirectories(host.resolve("dir"));
    for (String file : FILES) {
      if (!file.startsWith("new") && random.nextInt(3) > 0) {
        Files.writeString(host.resolve(file), text(random) + "\n");
      }
    }
  }

  /** Returns the next tasks, each without its name. */
  List<String> next(int count) {
    return next(count, List.of());
  }

  /** Returns the next tasks, some of which are made from further patterns. */
  public List<String> next(int count, List<String> further) {
    List<String> patterns = Stream.concat(TASKS.stream(), further.stream()).toList();
    List<String> tasks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String task = patterns.get(random.nextInt(patterns.size()));
      task = fill(task, "FILE", () -> host + "/" + FILES.get(random.nextInt(FILES.size())));
      task =
          fill(
              task,
              "DIRECTORY",
              () -> host + "/" + DIRECTORIES.get(random.nextInt(DIRECTORIES.size())));
      task = fill(task, "SOURCE", source::toString);
      task = fill(task, "TEXT", () -> text(random));
      tasks.add(fill(task, "MODE", () -> random.nextBoolean() ? "0644" : "0600"));
    }
    return tasks;
  }

  /** Returns a playbook whose tasks are named by their number. */
  static String playbook(List<String> tasks) {
    StringBuilder playbook =
        new StringBuilder("- hosts: all\n  gather_facts: false\n  ignore_errors: true\n  tasks:\n");
    for (int i = 0; i < tasks.size(); i++) {
      playbook.append("    - name: task %d\n      %s\n".formatted(i, tasks.get(i)));
    }
    return playbook.toString();
  }

  private static String text(Random random) {
    return "line" + random.nextInt(3);
  }

  private static String fill(String task, String name, Supplier<String> value) {
    return Pattern.compile(name)
        .matcher(task)
        .replaceAll(_ -> Matcher.quoteReplacement(value.get()));
  }
}
