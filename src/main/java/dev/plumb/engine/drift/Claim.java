package dev.plumb.engine.drift;

import dev.plumb.module.ManagedPart;

/**
 * A part of a thing that a declaration manages.
 *
 * @param thing its kind, a colon and its name
 * @param part names that each end with a slash; empty for the whole thing
 * @param value declarations with the same value agree; empty if only equal declarations do
 */
record Claim(String thing, String part, String value, Claim.Extent extent) {

  static final String FILE = ManagedPart.FILE + ":";
  static final String PRESENCE = "presence/";

  enum Extent {
    EXACT,
    /** It may also change other parts of the thing. */
    INEXACT,
    /** It extends to all paths below. */
    TREE
  }

  boolean overlaps(Claim other) {
    return (thing.equals(other.thing) || contains(other) || other.contains(this))
        && (part.startsWith(other.part) || other.part.startsWith(part));
  }

  boolean contradicts(Claim other) {
    return overlaps(other) && (value.isEmpty() || !value.equals(other.value));
  }

  /** Returns whether both may concern the same part under different names. */
  boolean mayOverlap(Claim other) {
    return thing.equals(other.thing)
        && value.isEmpty()
        && other.value.isEmpty()
        && (extent == Extent.INEXACT || other.extent == Extent.INEXACT);
  }

  boolean isSamePart(Claim other) {
    return thing.equals(other.thing) && part.equals(other.part);
  }

  /** Returns what the things below this one begin with. */
  String below() {
    return thing.endsWith("/") ? thing : thing + "/";
  }

  private boolean contains(Claim other) {
    return extent == Extent.TREE && other.thing.startsWith(below());
  }
}
