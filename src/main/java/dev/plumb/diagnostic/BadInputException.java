package dev.plumb.diagnostic;

import java.util.List;
import java.util.stream.Collectors;

/** Invalid input of the user, with every problem found. Leads to exit status 5. */
public class BadInputException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient List<Diagnostic> diagnostics;

  public BadInputException(List<Diagnostic> diagnostics) {
    super(
        diagnostics.stream()
            .map(d -> d.place() + ": " + d.summary() + ": " + d.detail())
            .collect(Collectors.joining("\n")),
        null,
        false,
        false);
    this.diagnostics = List.copyOf(diagnostics);
  }

  public BadInputException(Diagnostic diagnostic) {
    this(List.of(diagnostic));
  }

  public BadInputException(String summary, Place place, String detail) {
    this(Diagnostic.error(summary, place, detail));
  }

  public BadInputException(String summary, String detail) {
    this(Diagnostic.error(summary, detail));
  }

  public List<Diagnostic> diagnostics() {
    return diagnostics;
  }
}
