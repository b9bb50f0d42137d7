package dev.plumb.value;

import java.util.Collection;
import java.util.Objects;
import java.util.stream.Collectors;

/** The name of a host in the inventory. */
public record HostName(String value) implements Comparable<HostName> {

  public HostName {
    Objects.requireNonNull(value, "value");
    if (!isValid(value)) {
      throw new IllegalArgumentException(
          "must have no spaces, slashes and control characters and must not begin with \"-\" or"
              + " \".\", but was \"%s\"".formatted(value.replaceAll("\\p{Cntrl}", "?")));
    }
  }

  /** Returns the name in a text, for the argument of a module. */
  public static HostName of(String name) {
    return new HostName(name);
  }

  /** Returns whether a host may have this name, which commands and file names contain. */
  public static boolean isValid(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (isForbidden(name.charAt(i))) {
        return false;
      }
    }
    return !name.isEmpty() && !name.startsWith("-") && !name.startsWith(".");
  }

  private static boolean isForbidden(int c) {
    return c == '/'
        || Character.isWhitespace(c)
        || Character.isISOControl(c)
        || Character.getType(c) == Character.FORMAT;
  }

  /** Returns the names in order, separated by commas. */
  public static String join(Collection<HostName> hosts) {
    return hosts.stream().sorted().map(HostName::value).collect(Collectors.joining(", "));
  }

  @Override
  public int compareTo(HostName other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
