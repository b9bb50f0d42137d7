package dev.plumb.host.files;

import dev.plumb.value.Bytes;

/** A module that changes a text file in part: all it adds is how it edits the text. */
public interface TextFileModule<S extends Record> extends FileEditModule<S> {

  /** Returns the new text; the same for a text that needs no change. */
  String edit(S spec, String text);

  /** A file need not be UTF-8: other bytes pass through as {@link Bytes#text} escapes them. */
  @Override
  default Bytes edit(S spec, Bytes content) {
    return Bytes.utf8(edit(spec, content.text()));
  }
}
