package dev.plumb.remote;

/** The directory on a host where plumb keeps notes of one kind, by the user who writes them. */
public final class StateFolder {

  private static final String FIND =
      ShellScript.of(StateFolder.class, "state-folder.sh").text().strip();

  private StateFolder() {}

  /** Returns shell text that sets {@code d} to the directory. */
  public static String find(String notes) {
    return FIND + "\nd=$d" + notes + "; ";
  }
}
