package dev.plumb.cli.option;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import java.util.List;

/** An invalid value of an option, which a setting can have supplied. */
public final class BadOptionException extends BadInputException {

  private static final long serialVersionUID = 1L;

  private final String option;

  public BadOptionException(String option, List<Diagnostic> problems) {
    super(problems);
    this.option = option;
  }

  public BadOptionException(String option, String summary, String detail) {
    this(option, List.of(Diagnostic.error(summary, detail)));
  }

  public String option() {
    return option;
  }
}
