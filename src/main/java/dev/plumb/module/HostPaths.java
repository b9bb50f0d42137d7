package dev.plumb.module;

import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Completes the paths in arguments by what only the host knows. */
final class HostPaths {

  private HostPaths() {}

  /** Expands {@code ~} and {@code $HOME} at the beginning of a text. */
  static Value withHome(Value value, ArgContext context) {
    return value instanceof Value.Text text && text.text().matches("(?s)(~[\\w.-]*|\\$HOME)(/.*)?")
        ? Value.text(context.absolutePath(text.text()))
        : value;
  }

  /**
   * Makes a path, or each of a list, absolute and resolves {@code ..} in it.
   *
   * @param written the argument before it was rendered. Only the {@code ..} in it are resolved:
   *     those of a variable may come from a host, and stay errors.
   */
  static Value absolute(Value value, Value written, ArgContext context) {
    if (value instanceof Value.Items items) {
      List<Value> paths = new ArrayList<>();
      for (Value one : items.list()) {
        boolean listed =
            written instanceof Value.Items all && all.list().size() == items.list().size();
        paths.add(
            absolute(
                one,
                listed ? ((Value.Items) written).list().get(paths.size()) : Value.nothing(),
                context));
      }
      return Value.list(paths);
    }
    if (!(value instanceof Value.Text text) || text.text().isEmpty()) {
      return value;
    }
    String path = text.text().startsWith("/") ? text.text() : context.absolutePath(text.text());
    int last = (path + "/").lastIndexOf("/../");
    if (last >= 0
        && parents(path)
            <= parents(
                written
                    .toString()
                    .replaceAll(written.place().language().interpolation() + "|<#[^>]*>", "x"))) {
      path =
          context.resolve(path.substring(0, last + 3))
              + path.substring(Math.min(last + 4, path.length()));
    }
    return path.equals(text.text()) ? value : Value.text(path);
  }

  private static int parents(String text) {
    return (int) Stream.of(text.split("/")).filter(".."::equals).count();
  }
}
