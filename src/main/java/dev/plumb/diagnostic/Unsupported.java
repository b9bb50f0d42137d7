package dev.plumb.diagnostic;

import java.util.List;

/**
 * Words and recognizes the problems about something that plumb lacks. They decide whether Ansible's
 * module runs in place of the built-in one. It is not part of the API of modules.
 */
public final class Unsupported {

  private static final String UNKNOWN = "Unknown ";

  public static final String UNKNOWN_MODULE = UNKNOWN + "module";
  public static final String UNKNOWN_ARGUMENT = UNKNOWN + "argument";
  public static final String UNKNOWN_KEYWORD = UNKNOWN + "keyword";
  public static final String KEYWORD_OF_ANSIBLE = "Unsupported keyword";

  /** The summary for a rejected value, which can be a mistake or a {@link #limit}. */
  public static final String INVALID_ARGUMENT = "Invalid argument";

  /** The same for a combination of values. */
  public static final String INVALID_ARGUMENTS = "Invalid arguments";

  private static final String LACKS = "does not support ";
  private static final String NO_SUCH = "There is no ";
  private static final String ARTICLE = "The ";
  private static final List<String> FUNCTION_KINDS = List.of("filter", "test", "lookup");

  private Unsupported() {}

  /** Returns what a spec throws for a use that Ansible's module may accept. */
  public static IllegalArgumentException limit(String what) {
    return new IllegalArgumentException(LACKS + what);
  }

  /** Returns the sentence that plumb lacks something. */
  public static String byPlumb(String what) {
    return by("plumb", what);
  }

  public static String by(String subject, String what) {
    return subject + " " + LACKS + what;
  }

  /**
   * Returns the detail for a rejected value.
   *
   * @param subject such as {@code module copy} or {@code argument "src"}
   */
  public static String rejection(String subject, IllegalArgumentException reason) {
    return ARTICLE + subject + " " + reason.getMessage() + ".";
  }

  /** Returns the summary for a filter, test or lookup that nothing provides. */
  public static String unknownFunction(String kind) {
    return UNKNOWN + kind;
  }

  /** Returns the first sentence about such a function. */
  public static String noFunction(String kind, String name) {
    return NO_SUCH + kind + " \"" + name + "\".";
  }

  static boolean matches(Diagnostic problem) {
    return List.of(UNKNOWN_MODULE, UNKNOWN_ARGUMENT, UNKNOWN_KEYWORD, KEYWORD_OF_ANSIBLE)
            .contains(problem.summary())
        || problem.detail().contains(LACKS)
        || FUNCTION_KINDS.stream()
            .anyMatch(kind ->
                problem.summary().equals(unknownFunction(kind))
                    || problem.detail().contains(NO_SUCH + kind + " "));
  }

  static boolean isLimitOfModule(Diagnostic problem) {
    String limit =
        "(?s)%s(module \\S+|argument \\S+|\\w+) (%s|%s).*"
            .formatted(ARTICLE, LACKS, TypeWords.MUST_BE + TypeWords.ONE_OF);
    return switch (problem.summary()) {
      case UNKNOWN_ARGUMENT -> true;
      case INVALID_ARGUMENT, INVALID_ARGUMENTS -> problem.detail().matches(limit);
      default -> false;
    };
  }
}
