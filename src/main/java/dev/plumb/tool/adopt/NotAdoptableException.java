package dev.plumb.tool.adopt;

/** A thing stays as the project has it. The message has full sentences, with the place to edit. */
final class NotAdoptableException extends RuntimeException {
  private static final long serialVersionUID = 1;

  NotAdoptableException(String why) {
    super(why);
  }

  String why() {
    return String.valueOf(getMessage());
  }
}
