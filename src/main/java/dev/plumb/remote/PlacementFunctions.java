package dev.plumb.remote;

/**
 * Shell functions that change files in directories that belong to other users, who can exchange
 * everything in them at any time. They need a POSIX shell, coreutils or BusyBox, and {@code /proc}.
 */
public final class PlacementFunctions {

  /** The size in bytes from which on reading a file again takes long. */
  public static final long LARGE = 64L << 20;

  /** What {@code stat -c} prints of a file, and which changes with its content. */
  public static final String STATE = "%d:%i:%s:%y";

  /**
   * An environment variable of questions that follow a step. It names a file with a line for each
   * large file that was written: its digest and its {@link #STATE}.
   */
  public static final String WRITTEN = "PLUMB_WRITTEN";

  public static final String ENTER = ShellScript.of(PlacementFunctions.class, "enter.sh").text();

  /*
   * place PATH MODE USER GROUP BACKUP FOLLOW ID [WORD...]
   *
   * The caller defines: fill, which writes the content to standard output; received, called with the staged
   * content in "$t"; check, which approves of the file "$1" (the words behind it are WORD...), when "$v" or
   * a WORD states that there is a validation. It sets "$q" to the SHA-256 digest that the old file must have,
   * if any, and "$n" if a mount point may be written into.
   *
   * stage                makes a new directory that nobody else can enter the working directory; "$s" is its
   *                      name in the old one. Not with mkdir -m: BusyBox then changes the mode of whatever has the name.
   * scratch              as stage; when the shell ends, the directory is emptied through descriptor 8, because another
   *                      user may have given its name to another directory, and then removed
   *
   * The content is staged beside its destination when the directory is "mine", else in a new directory that
   * is. Validators check names, so they see the file under its own. An old file is kept by a hard link
   * with a name that cannot be guessed.
   *
   * Each temporary file and directory is noted in a journal before it is created.
   * prune removes those that a process left, because the power failed or the file system became read-only. Another user may
   * have given that name to another directory of root, so prune recognizes its own by the mode 1700, which has no other use.
   * Not by the inode: on some file systems, such as overlays, its number changes with a reboot.
   */
  public static final String PLACE = ShellScript.of(PlacementFunctions.class, "place.sh").text();

  public static final String MERGE = ShellScript.of(PlacementFunctions.class, "merge.sh").text();

  private PlacementFunctions() {}
}
