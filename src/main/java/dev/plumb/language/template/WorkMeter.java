package dev.plumb.language.template;

import dev.plumb.value.BoundedRegex;
import dev.plumb.value.SharedValues;
import freemarker.core.TemplateGuard;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the work of one rendering, including the variables that it uses. Not thread-safe. */
final class WorkMeter implements TemplateGuard.Meter {

  /** Rounds of loops. */
  static final int MAX_STEPS = 30_000_000;

  /** A call of a macro or function takes as long as this many rounds. */
  private static final int CALL = 10;

  /** An include searches for its file each time. */
  private static final int INCLUDE = 100;

  /** In one result, with everything that occurs several times counted each time. */
  static final int MAX_VALUES = 5_000_000;

  /**
   * So much work is finished after an interrupt too: the task in progress still evaluates its
   * result.
   */
  private static final int GRACE = 1_000_000;

  /** In a longer text, searching at every position may be slow although matching once is fast. */
  private static final int LONG_TEXT = 1000;

  private long steps;
  private long values;
  private long items;

  private final BooleanSupplier interrupted;

  WorkMeter(BooleanSupplier interrupted) {

    this.interrupted = interrupted;
  }

  /** Ends the whole rendering: searching for further problems would repeat the work. */
  static final class ExceededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ExceededException(String detail) {
      super(detail, null, false, false);
    }
  }

  @Override
  public void step() {
    stopIfInterrupted();
    if (++steps > MAX_STEPS) {
      throw new ExceededException(
          "Its loops run more than 30 million times. A call of a macro counts as 10 times.");
    }
  }

  @Override
  public void call() {
    steps += CALL - 1;
    step();
  }

  /** Counts the items that a filter, a test or an operator is given. */
  void visit(int count) {
    items += count;
    stopIfInterrupted();
  }

  private void stopIfInterrupted() {
    if (steps + items > GRACE && interrupted.getAsBoolean()) {
      throw new ExceededException("The run was interrupted while it was rendered.");
    }
  }

  void include() {
    steps += INCLUDE - 1;
    step();
  }

  @Override
  public void range(int size) {
    if (size > MAX_VALUES) {
      throw tooManyValues();
    }
  }

  @Override
  public void assigned(int length) {
    if (length > BoundedWriter.MAX_LENGTH) {
      throw new ExceededException("It assigns a string of more than 16 million characters.");
    }
  }

  @Override
  public void padding(long length) {
    if (length > BoundedWriter.MAX_LENGTH) {
      throw new ExceededException("It pads a string to more than 16 million characters.");
    }
  }

  /** FreeMarker's own search cannot be ended, so a bounded one runs first. */
  @Override
  public void search(Pattern pattern, String text, boolean whole) {
    Matcher matcher = BoundedRegex.matcher(pattern, text);
    // The result of ?matches may be used as a condition only, which needs no search.
    if (whole && (matcher.matches() || text.length() > LONG_TEXT)) {
      return;
    }
    matcher.reset().results().forEach(_ -> step());
  }

  /** Counts values of the result that is being built. */
  void add(long count) {
    values += count;
    if (values > MAX_VALUES) {
      throw tooManyValues();
    }
  }

  void addText(String text) {
    add(text.length() / SharedValues.CHARACTERS);
  }

  /** Begins another result, and returns the count of the current one for {@link #resume}. */
  long suspend() {
    return resume(0);
  }

  /** Continues a suspended result, and returns the count of the one that has ended. */
  long resume(long suspended) {
    long ended = values;
    values = suspended;
    return ended;
  }

  private static ExceededException tooManyValues() {
    return new ExceededException(
        "Its result has more than 5 million values. Check its ranges, and variables that repeat"
            + " each other.");
  }
}
