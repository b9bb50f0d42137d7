package dev.plumb.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A shell script that is a resource in the package of its class.
 *
 * <p>Empty lines and lines that begin with {@code #} are not sent to hosts, even those within a
 * quoted string or a here-document. Two kinds of comment have a meaning:
 *
 * <ul>
 *   <li>{@code # title: TEXT}, as the first line, is sent as {@code # TEXT}: {@link
 *       Command#toString} shows it instead of the script.
 *   <li>{@code # include NAME} is replaced by that script, without its title. NAME is a file in the
 *       same directory or, if it contains a slash, in a package below {@code dev.plumb}: {@code
 *       remote/cleanup.sh}.
 * </ul>
 *
 * <p>A part that Java code puts after another script names it in a comment {@code # runs after
 * NAME}, so that both are linted together.
 */
public final class ShellScript {

  private static final String TITLE = "# title: ";
  private static final String INCLUDE = "# include ";

  /**
   * Each run sends the scripts of these packages, so they lose their indentation. Those of steps
   * keep it, because saved plans have a digest of their text.
   */
  private static final List<String> UNINDENTED =
      List.of("dev/plumb/transport/", "dev/plumb/engine/drift/", "dev/plumb/module/outage/");

  private final Class<?> owner;
  private final String path;
  private final Map<String, String> placeholders;
  private volatile @Nullable String text;

  private ShellScript(Class<?> owner, String path, Map<String, String> placeholders) {
    this.owner = owner;
    this.path = path;
    this.placeholders = placeholders;
  }

  /** Returns the script of that name. It is read when it is first used, not at start-up. */
  public static ShellScript of(Class<?> owner, String name) {
    return new ShellScript(owner, owner.getPackageName().replace('.', '/') + "/" + name, Map.of());
  }

  /**
   * Returns the script with a constant of the program in place of a word. Values of a task never go
   * into a script: pass them as arguments.
   */
  public ShellScript with(String placeholder, String constant) {
    Map<String, String> all = new LinkedHashMap<>(placeholders);
    all.put(placeholder, constant);
    return new ShellScript(owner, path, all);
  }

  /** Returns a {@code /bin/sh} command that runs the script with these arguments. */
  public Command command(String... arguments) {
    return Command.shell(text(), arguments);
  }

  /** Returns the text that is sent. */
  public String text() {
    String assembled = text;
    if (assembled == null) {
      StringBuilder script = new StringBuilder();
      boolean indents = true;
      for (String directory : UNINDENTED) {
        indents &= !path.startsWith(directory);
      }
      append(script, owner, path, indents);
      assembled = script.toString();
      for (Map.Entry<String, String> placeholder : placeholders.entrySet()) {
        if (!assembled.contains(placeholder.getKey())) {
          throw new IllegalStateException(path + " must contain " + placeholder.getKey());
        }
        assembled = assembled.replace(placeholder.getKey(), placeholder.getValue());
      }
      text = assembled;
    }
    return assembled;
  }

  /** Returns the text, so that a script can be joined with a few lines in a string. */
  @Override
  public String toString() {
    return text();
  }

  private static void append(StringBuilder script, Class<?> owner, String path, boolean indents) {
    for (String line : read(owner, path).split("\n")) {
      String content = line.stripLeading();
      if (content.startsWith(INCLUDE)) {
        String name = content.substring(INCLUDE.length());
        if (name.contains("/")) {
          append(script, ShellScript.class, "dev/plumb/" + name, indents);
        } else {
          append(script, owner, path.substring(0, path.lastIndexOf('/') + 1) + name, indents);
        }
      } else if (line.startsWith(TITLE) && script.isEmpty()) {
        script.append("# ").append(line, TITLE.length(), line.length()).append('\n');
      } else if (!content.isEmpty() && !content.startsWith("#")) {
        script.append(indents ? line : content).append('\n');
      }
    }
  }

  private static String read(Class<?> owner, String path) {
    // Class.getResourceAsStream would first open and search every module of the JDK.
    try (InputStream in = owner.getModule().getResourceAsStream(path)) {
      if (in == null) {
        throw new IllegalArgumentException("must be a resource: " + path);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns a command that gets the arguments and then the words of another, whose environment,
   * directory, input and timeout it has.
   */
  public Command around(Command inner, String... arguments) {
    List<String> words = new ArrayList<>(command(arguments).words());
    words.addAll(inner.words());
    return new Command(
        words, false, inner.environment(), inner.folder(), inner.input(), inner.timeout());
  }
}
