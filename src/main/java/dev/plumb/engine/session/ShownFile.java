package dev.plumb.engine.session;

import dev.plumb.value.Bytes;

/** What a diff shows of a file. Secrets are not masked yet. */
public sealed interface ShownFile {

  /**
   * @param isPrivate whether one of the texts is in a file of the host that others cannot read
   */
  record Texts(String name, Bytes before, Bytes after, boolean isPrivate) implements ShownFile {}

  /** A table such as a crontab. Its unchanged entries belong to others, and are not shown. */
  record Entries(Texts texts) implements ShownFile {}

  /** Texts that are not shown, although a saved plan can depend on them. */
  record Private(Texts texts, String why) implements ShownFile {}

  /**
   * @param subject the files, or the empty text for those of the whole change
   */
  record NoLines(String subject, String why) implements ShownFile {}
}
