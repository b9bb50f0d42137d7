package dev.plumb.builtin.database;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
  static final String REQUIRE_SSL = "REQUIRESSL";

  /** What MySQL lists instead of all privileges. */
  private static final Set<String> NAMES_OF_ALL =
      Set.of("SELECT", "CREATE USER", "RELOAD", "SHUTDOWN", "SUPER", "FILE", "EVENT", "TRIGGER");

  /** MariaDB accepts both names of these privileges, and shows the one or the other. */
  private static final Map<String, String> SYNONYMS =
      Map.of(
          "BINLOG MONITOR",
          "REPLICATION CLIENT",
          "REPLICATION REPLICA",
          "REPLICATION SLAVE",
          "REPLICATION REPLICA ADMIN",
          "REPLICATION SLAVE ADMIN",
          "REPLICA MONITOR",
          "SLAVE MONITOR",
          "READ ONLY ADMIN",
          "READ_ONLY ADMIN");

  /** What ALL stands for on a database. MariaDB has more, which these must not bring with them. */
  private static final Set<String> ALL_OF_DATABASE =
      Set.of(
          "SELECT",
          "INSERT",
          "UPDATE",
          "DELETE",
          "CREATE",
          "DROP",
          "REFERENCES",
          "INDEX",
          "ALTER",
          "CREATE TEMPORARY TABLES",
          "LOCK TABLES",
          "EXECUTE",
          "CREATE VIEW",
          "SHOW VIEW",
          "CREATE ROUTINE",
          "ALTER ROUTINE",
          "EVENT",
          "TRIGGER");

  private static final Pattern KIND =
      Pattern.compile("(?i)(FUNCTION|PROCEDURE|TABLE) +(.+)\\.(.+)");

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
      String object = part.substring(0, Math.max(0, colon)).strip().replaceAll("[`'\"]", "");
      if (!object.contains(".")) {
        throw new IllegalArgumentException(
            "must have privileges such as \"app.*:SELECT,INSERT\", but was given \"" + part + "\"");
      }
      add(all, object, part.substring(colon + 1).replaceAll("['\"]", ""));
    }
    return new MysqlGrants(all);
  }

  private static void add(
      SortedMap<String, SortedSet<String>> all, String written, String privileges) {
    String object = normalized(written);
    SortedSet<String> known = all.computeIfAbsent(object, _ -> new TreeSet<>());
    for (String word : COMMA.split(privileges.strip())) {
      int columns = (word + "(").indexOf('(');
      String name =
          word.substring(0, columns).strip().toUpperCase(Locale.ROOT).replaceAll("\\s+", " ");
      switch (name) {
        case "USAGE", REQUIRE_SSL, "" -> {}
        case "ALL" -> known.add(ALL);
        case "GRANT" -> known.add(OPTION);
        default ->
            known.add(
                (SYNONYMS.getOrDefault(name, name) + columns(word.substring(columns))).strip());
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

  /** Returns an object as the server shows it: names of routines have no case. */
  private static String normalized(String object) {
    Matcher kind = KIND.matcher(object);
    if (!kind.matches()) {
      return object;
    }
    String word = kind.group(1).toUpperCase(Locale.ROOT);
    return word.equals("TABLE")
        ? kind.group(2) + "." + kind.group(3)
        : word + " " + kind.group(2) + "." + kind.group(3).toLowerCase(Locale.ROOT);
  }

  /**
   * Returns these privileges, with ALL replaced by the desired ones where they list all that it
   * stands for: the server shows such a list as ALL.
   */
  MysqlGrants spelledAs(MysqlGrants desired, boolean mariadb) {
    SortedMap<String, SortedSet<String>> all = new TreeMap<>(byObject);
    desired.byObject.forEach((object, listed) -> {
      SortedSet<String> shown = all.get(object);
      if (shown != null
          && shown.contains(ALL)
          && !object.equals("*.*")
          && listed.containsAll(ALL_OF_DATABASE)
          && (!mariadb || listed.contains("DELETE HISTORY"))) {
        SortedSet<String> spelled = new TreeSet<>(listed);
        spelled.remove(OPTION);
        if (shown.contains(OPTION)) {
          spelled.add(OPTION);
        }
        all.put(object, spelled);
      }
    });
    return new MysqlGrants(all);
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
    others.byObject.forEach((object, more) -> {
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
    byObject.forEach((object, privileges) -> {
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
    byObject.forEach((object, privileges) ->
        text.append(text.isEmpty() ? "" : "/")
            .append(object)
            .append(":")
            .append(String.join(",", privileges)));
    return text.isEmpty() ? "none" : text.toString();
  }

  /** Returns the privileges that only the second of two results of {@link #toString} has. */
  static Optional<String> gained(String before, String after) {
    List<String> gained = new ArrayList<>(single(after));
    gained.removeAll(single(before));
    return gained.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", gained));
  }

  private static List<String> single(String text) {
    return Stream.of(text.split("/"))
        .filter(part -> part.contains(":"))
        .flatMap(part ->
            Stream.of(part.substring(part.lastIndexOf(':') + 1).split(",(?![^(]*\\))"))
                .filter(privilege -> !privilege.matches("USAGE|"))
                .map(privilege -> privilege + " on " + part.substring(0, part.lastIndexOf(':'))))
        .toList();
  }
}
