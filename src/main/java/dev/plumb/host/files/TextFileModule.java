package dev.plumb.host.files;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.host.text.TextEncoding;
import dev.plumb.value.Bytes;
import java.nio.charset.CharacterCodingException;
import java.util.Optional;

/** A module that changes a text file in part: all it adds is how it edits the text. */
public interface TextFileModule<S extends Record> extends FileEditModule<S> {

  /** Returns the new text; the same for a text that needs no change. */
  String edit(S spec, String text);

  /** Returns the encoding that the task declares. */
  default Optional<TextEncoding> encoding(S spec) {
    return Optional.empty();
  }

  /**
   * Returns whether the task is about the byte order mark, which other edits neither see nor move.
   */
  default boolean editsByteOrderMark(S spec) {
    return false;
  }

  /** Returns the text that {@link #edit(Record, String)} sees of a file. */
  default String text(S spec, TextFile file) {
    try {
      String text =
          encoding(spec)
              .orElse(TextEncoding.UTF_8)
              .ofContent(file.content())
              .decode(file.content());
      return editsByteOrderMark(spec) ? text : text.replaceFirst("^\uFEFF", "");
    } catch (CharacterCodingException _) {
      // The edit has reported it.
      return file.text();
    }
  }

  @Override
  default Bytes edit(S spec, Bytes content) {
    TextEncoding encoding = encoding(spec).orElse(TextEncoding.UTF_8).ofContent(content);
    try {
      String text = encoding.decode(content);
      int mark = text.startsWith("\uFEFF") && !editsByteOrderMark(spec) ? 1 : 0;
      return encoding.encode(text.substring(0, mark) + edit(spec, text.substring(mark)));
    } catch (CharacterCodingException _) {
      throw new BadInputException(
          "Wrong encoding",
          "%s or its new text is not valid in %s. Set \"encoding\" to the encoding of the file."
              .formatted(options(spec).path(), encoding.name()));
    }
  }
}
