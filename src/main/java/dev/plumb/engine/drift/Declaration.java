package dev.plumb.engine.drift;

import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * What a call declares, and what it found.
 *
 * @param digest of its module, arguments, sources and environment
 * @param found digests of the state of its things, by a letter for the aspect and the thing
 */
record Declaration(String digest, List<Claim> claims, Map<String, String> found) {

  static final char TYPE = 't';
  static final char PERMISSIONS = 'p';
  static final char WRITTEN = 'w';
  static final char EDITED = 'e';
  static final char RESOURCE = 'r';

  /** A value that a change made, for modules without findings. */
  static final char MADE = 'm';

  Declaration withFound(Map<String, String> other) {
    return new Declaration(digest, claims, other);
  }

  boolean any(Declaration other, BiPredicate<Claim, Claim> relation) {
    for (Claim own : claims) {
      for (Claim theirs : other.claims) {
        if (relation.test(own, theirs)) {
          return true;
        }
      }
    }
    return false;
  }
}
