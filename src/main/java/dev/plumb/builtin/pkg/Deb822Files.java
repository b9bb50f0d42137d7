package dev.plumb.builtin.pkg;

import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files that a repository can have under one name. plumb and the versions of Ansible derive
 * that name differently, and apt fails if a repository is there twice with different keys.
 *
 * @param stem the name of the files without their extension
 */
record Deb822Files(String stem) {

  private static final Pattern FIELD = Pattern.compile("^[\\w-]+:");

  static Deb822Files ofPlumb(String name) {
    return new Deb822Files(
        name.strip().toLowerCase(Locale.ROOT).replace(' ', '-').replace('_', '-'));
  }

  /** Until 2.20, Ansible knows only this name. Later versions keep a file that has it. */
  static Deb822Files ofAnsible(String name) {
    return new Deb822Files(
        name.toLowerCase(Locale.ROOT).replaceAll("[_\\s]+", "-").replaceAll("[^a-z0-9-]", ""));
  }

  /** Returns all names, in the order in which Ansible prefers them. */
  static List<Deb822Files> all(String name) {
    return Stream.of(
            ofAnsible(name), new Deb822Files(name.strip().replace(' ', '-')), ofPlumb(name))
        .distinct()
        .toList();
  }

  RemotePath sources() {
    return RemotePath.of("/etc/apt/sources.list.d/" + stem + ".sources");
  }

  RemotePath keyring(boolean isArmored) {
    return RemotePath.of("/etc/apt/keyrings/" + stem + (isArmored ? ".asc" : ".gpg"));
  }

  /** Returns the value in the first line of a field; empty if the text lacks it. */
  static String field(String text, String name) {
    return text.lines()
        .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
        .map(line -> line.substring(name.length() + 1).strip())
        .findFirst()
        .orElse("");
  }

  /** Returns whether two texts differ only in what the programs that write them differ in. */
  static boolean areEqual(String one, String other) {
    return lines(one).equals(lines(other));
  }

  /** Ansible spells some fields differently, writes empty ones, and once wrote one by mistake. */
  private static List<String> lines(String text) {
    return text.lines()
        .map(
            line -> FIELD.matcher(line).replaceFirst(name -> name.group().toLowerCase(Locale.ROOT)))
        .map(line -> line.stripTrailing().replaceFirst("^\\s+", " "))
        .filter(line -> !line.matches("install-python-debian:.*|(?!signed-by)[\\w-]+:"))
        .toList();
  }
}
