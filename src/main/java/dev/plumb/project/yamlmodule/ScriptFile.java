package dev.plumb.project.yamlmodule;

import dev.plumb.diagnostic.InputFile;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The key {@code script} of a probe or a step: a shell script beside the module's file. */
final class ScriptFile {

  static final String KEY = "script";

  private static final Pattern SHELL = Pattern.compile("#! *(?:\\S*/env +|\\S*/)((?:ba|da)?sh) *");

  private ScriptFile() {}

  /** Returns the command that runs the script. Its text is one word, so no file is copied. */
  static List<Value> words(ModuleFields fields) {
    List<Value> given = fields.words(KEY);
    if (given.isEmpty()) {
      return given;
    }
    Value name = given.getFirst();
    if (!name.toString().matches("[\\w./-]+")) {
      fields.invalid(
          name.place(),
          "The first word of \"script\" must be the name of a file beside the module, without an expression, but is \"%s\".",
          name);
      return given;
    }
    Path file = Path.of(name.place().source().name()).resolveSibling(name.toString()).normalize();
    String text;
    try {
      text = InputFile.text(file).replace("\r\n", "\n");
    } catch (IOException e) {
      fields.problem(
          "Script not readable",
          name.place(),
          e instanceof NoSuchFileException
              ? "There is no file %s. Put the script beside the module.".formatted(file)
              : "%s cannot be read: %s.".formatted(file, e.getMessage()));
      return given;
    }
    String first = text.startsWith("#!") ? text.lines().findFirst().orElseThrow() : "";
    Matcher shell = SHELL.matcher(first.isEmpty() ? "#!/bin/sh" : first);
    if (!shell.matches()) {
      fields.invalid(
          name.place(),
          "%s must be a script of sh, dash or bash without options in its first line, but begins with \"%s\".",
          file,
          first);
      return given;
    }
    // Reports show a command by its first comment.
    String titled = "# " + name + (first.isEmpty() ? "\n" : "") + text.substring(first.length());
    List<Value> words =
        new ArrayList<>(Value.texts(List.of(shell.group(1), "-c", titled, "sh")).list());
    words.addAll(given.subList(1, given.size()));
    return words;
  }
}
