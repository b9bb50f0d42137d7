package dev.plumb.diagnostic;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A text of the user and its name, kept so that errors can show lines of it. */
public final class SourceText {

  /** The source of values that are in no file: defaults, computed values, facts. */
  public static final SourceText NONE = new SourceText("", "");

  /** The name of arguments of plumb, which are in no file. */
  public static final String COMMAND_LINE = "the command line";

  private final String name;
  private final String text;
  private final boolean hidden;
  private final Language language;
  private volatile @Nullable List<String> lines;

  public SourceText(String name, String text) {
    this(name, text, false, Language.FREEMARKER);
  }

  private SourceText(String name, String text, boolean hidden, Language language) {
    this.name = Objects.requireNonNull(name, "name");
    this.text = Objects.requireNonNull(text, "text");
    this.hidden = hidden;
    this.language = language;
  }

  /** A text that was encrypted, whose lines are never shown. */
  public static SourceText hidden(String name, String text) {
    return new SourceText(name, text, true, Language.FREEMARKER);
  }

  /** Returns the same text with its templates and conditions in a language. */
  public SourceText in(Language other) {
    return other == language ? this : new SourceText(name, text, hidden, other);
  }

  public Language language() {
    return language;
  }

  public boolean isHidden() {
    return hidden;
  }

  /** The path of the file as the user gave it, or {@link #COMMAND_LINE}. */
  public String name() {
    return name;
  }

  public String text() {
    return text;
  }

  /** Splits the text into lines on first use: only errors need them, but there may be many. */
  public List<String> lines() {
    List<String> known = lines;
    if (known == null) {
      known = text.lines().toList();
      lines = known;
    }
    return known;
  }

  @Override
  public String toString() {
    return name;
  }

  /** A file that is read twice is the same source. */
  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof SourceText that
            && hidden == that.hidden
            && language == that.language
            && name.equals(that.name)
            && text.equals(that.text));
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }
}
