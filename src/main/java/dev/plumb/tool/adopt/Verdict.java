package dev.plumb.tool.adopt;

/**
 * What becomes of a thing.
 *
 * @param detail the files that now have it, or sentences with the place to edit
 */
record Verdict(String thing, boolean isAdopted, String detail) {

  static Verdict refused(String thing, String why) {
    return new Verdict(thing, false, why);
  }
}
