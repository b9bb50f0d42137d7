package dev.plumb.cli.command;

/**
 * A subcommand, such as {@code show ID} of {@code plumb runs}. Its command reads it as a parameter,
 * so that options can stand before and after it.
 *
 * @param synopsis its name and its parameters
 */
public record Verb(String synopsis, String summary) {

  public String name() {
    return synopsis.split(" ", 2)[0];
  }
}
