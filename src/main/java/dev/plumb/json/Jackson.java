package dev.plumb.json;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;

/** The settings with which values are read and written. */
final class Jackson {

  private static final int MAX_DEPTH = 1000;
  private static final int MAX_STRING_LENGTH = 20_000_000;

  private Jackson() {}

  /** Each text gets its own, because a factory keeps the keys that it has read. */
  static JsonFactory newFactory() {
    return JsonFactory.builder()
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxNestingDepth(MAX_DEPTH)
                .maxStringLength(MAX_STRING_LENGTH)
                .build())
        .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
        .build();
  }
}
