package dev.plumb.diagnostic;

/**
 * The words that precede a service's log in a detail. A log can quote single words of a secret, and
 * is found for masking by these. It is not part of the API of modules.
 */
public enum LogHeading {
  END_OF_LOG("Its log ends with:"),
  END_OF_JOURNAL("Its journal ends with:"),
  PART_OF_JOURNAL("Its journal has:");

  private final String text;

  LogHeading(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }

  public static boolean quotesJournal(String detail) {
    return detail.contains(END_OF_JOURNAL.text) || detail.contains(PART_OF_JOURNAL.text);
  }
}
