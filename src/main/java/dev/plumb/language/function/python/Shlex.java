package dev.plumb.language.function.python;

/** Quotes as Python's {@code shlex.quote} does. */
public final class Shlex {

  private Shlex() {}

  public static String quote(String text) {
    return text.matches("[\\w@%+=:,./-]+") ? text : "'" + text.replace("'", "'\"'\"'") + "'";
  }
}
