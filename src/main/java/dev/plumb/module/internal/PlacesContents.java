package dev.plumb.module.internal;

import dev.plumb.change.Change;
import dev.plumb.value.Content;
import java.util.List;
import java.util.Optional;

/** A spec that gives files of a host their whole contents, which come from the project. */
public interface PlacesContents {

  /**
   * One file.
   *
   * @param entry its path in a directory that is copied; otherwise empty
   * @param source its path on the control machine; empty if it is rendered or decrypted on its own
   */
  record Placed(String entry, Optional<String> source, Content content) {

    public static Placed of(Content content) {
      return new Placed(
          "",
          content instanceof Content.LocalFile file ? Optional.of(file.path()) : Optional.empty(),
          content);
    }

    /** Returns whether a change writes this file. */
    public boolean isWrittenBy(Change change) {
      return change.file().isPresent() && change.property().equals(property());
    }

    /** Returns the property under which a plan has its content. */
    public String property() {
      return entry.isEmpty() ? "content" : entry + " content";
    }
  }

  /** Returns the files, in an order that depends only on their names. */
  List<Placed> placed();
}
