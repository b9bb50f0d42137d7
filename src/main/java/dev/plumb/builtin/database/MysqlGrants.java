package dev.plumb.builtin.database;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Privileges of a user.
 *
 * @param byObject privileges in upper case by the object that they are for, such as {@code app.*}
 */
record MysqlGrants(SortedMap<String, SortedSet<String>> byObject) {

  static final String ALL = "ALL PRIVILEGES";
  static final String OPTION = "GRANT OPTION";

  /** What MySQL lists instead of all privileges. */
  private static final Set<String> NAMES_OF_ALL =
      Set.of("SELECT", "CREATE USER", "RELOAD", "SHUTDOWN", "SUPER", "FILE", "EVENT", "TRIGGER");

  private static final Pattern GRANT =
      Pattern.compile("GRANT (?<what>.+?) ON (?<object>.+?) TO .+?(?<rest> WITH .*)?");

  private static final Pattern COMMA = Pattern.compile("\\s*,\\s*(?![^()]*\\))");

  MysqlGrants {
    byObject = Collections.unmodifiableSortedMap(new TreeMap<>(byObject));
  }

  /** Parses the lines of SHOW GRANTS. */
  static MysqlGrants parse(List<String> lines) {
    SortedMap<String, SortedSet<String>> all = new TreeMap<>();
    for (String line : lines) {
      Matcher found = GRANT.matcher(line);
      if (found.matches() && !found.group("what").equals("PROXY")) {
        String rest = found.group("rest");
        add(
            all,
            found.group("object").replace("`", ""),
            found.group("what") + (rest != null && rest.contains(OPTION) ? "," + OPTION : ""));
      }
    }
    return new MysqlGrants(all);
  }

  /**
   * Parses privileges as a task declares them: {@code app.*:SELECT,INSERT/other.*:ALL}.
   *
   * @throws IllegalArgumentException with a sentence that starts with "must"
   */
  static MysqlGrants declared(String text) {
    SortedMap<String, SortedSet<String>> all = new TreeMap<>();
    for (String part : text.split("/")) {
      int colon = part.lastIndexOf(':');
      String object = part.substring(0, Math.max(0, colon)).strip().replace("`", "");
      if (!object.contains(".")) {
        throw new IllegalArgumentException(
            "must have privileges such as \"app.*:SELECT,INSERT\", but was given \"" + part + "\"");
      }
      add(all, object, part.substring(colon + 1));
    }
    return new MysqlGrants(all);
  }

  private static void add(
      SortedMap<String, SortedSet<String>> all, String object, String privileges) {
    SortedSet<String> known = all.computeIfAbsent(object, _ -> new TreeSet<>());
    for (String word : COMMA.split(privileges.strip())) {
      int columns = (word + "(").indexOf('(');
      String name = word.substring(0, columns).strip().toUpperCase(Locale.ROOT);
      switch (name) {
        case "USAGE", "" -> {}
        case "ALL" -> known.add(ALL);
        case "GRANT" -> known.add(OPTION);
        default -> known.add((name + columns(word.substring(columns))).strip());
      }
    }
    if (known.containsAll(NAMES_OF_ALL)) {
      known.add(ALL);
    }
    if (known.contains(ALL)) {
      known.removeIf(name -> !name.equals(ALL) && !name.equals(OPTION));
    }
    if (known.isEmpty()) {
      all.remove(object);
    }
  }

  /** Returns the columns in parentheses and in order: the server has another order. */
  private static String columns(String written) {
    return written.isBlank()
        ? ""
        : Stream.of(written.replaceAll("[`()]", "").split(","))
            .map(String::strip)
            .sorted()
            .collect(Collectors.joining(", ", " (", ")"));
  }

  /** Returns these and the others. */
  MysqlGrants with(MysqlGrants others) {
    SortedMap<String, SortedSet<String>> all = new TreeMap<>(byObject);
    others.byObject.forEach(
        (object, more) -> {
          SortedSet<String> both = new TreeSet<>(all.getOrDefault(object, new TreeSet<>()));
          both.addAll(more);
          if (both.contains(ALL)) {
            both.removeIf(name -> !name.equals(ALL) && !name.equals(OPTION));
          }
          all.put(object, both);
        });
    return new MysqlGrants(all);
  }

  /** Returns the privileges that the others lack, by object. */
  SortedMap<String, SortedSet<String>> without(MysqlGrants others) {
    SortedMap<String, SortedSet<String>> rest = new TreeMap<>();
    byObject.forEach(
        (object, privileges) -> {
          SortedSet<String> more = new TreeSet<>(privileges);
          more.removeAll(others.byObject.getOrDefault(object, new TreeSet<>()));
          if (!more.isEmpty()) {
            rest.put(object, more);
          }
        });
    return rest;
  }

  /** The object as SQL writes it. */
  static String quoted(String object) {
    Matcher kind =
        Pattern.compile("(?i)((?:FUNCTION|PROCEDURE|TABLE) )?(.+)\\.(.+)").matcher(object);
    return kind.matches()
        ? (kind.group(1) == null ? "" : kind.group(1))
            + name(kind.group(2))
            + "."
            + name(kind.group(3))
        : object;
  }

  private static String name(String text) {
    return text.equals("*") ? text : MysqlLogin.quoted(text);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    byObject.forEach(
        (object, privileges) ->
            text.append(text.isEmpty() ? "" : "/")
                .append(object)
                .append(":")
                .append(String.join(",", privileges)));
    return text.isEmpty() ? "none" : text.toString();
  }
}
