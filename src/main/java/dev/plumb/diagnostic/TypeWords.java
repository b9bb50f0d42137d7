package dev.plumb.diagnostic;

/**
 * The descriptions of an argument's type that are also read. The published description of an
 * argument has only a text for its type. It is not part of the API of modules.
 */
public final class TypeWords {

  public static final String BOOLEAN = "true or false";

  /** Precedes the accepted words, which have commas between them. */
  public static final String ONE_OF = "one of ";

  /** Precedes the type in the error about a value of another one. */
  public static final String MUST_BE = "must be ";

  private TypeWords() {}
}
