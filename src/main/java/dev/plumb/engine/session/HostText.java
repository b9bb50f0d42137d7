package dev.plumb.engine.session;

import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Target;
import dev.plumb.value.Bytes;
import java.io.File;
import java.io.IOException;
import java.util.Optional;

/**
 * The content of a file of a host.
 *
 * @param isPrivate whether its mode, or the mode of a directory above it, keeps other users out
 */
public record HostText(Bytes bytes, boolean isPrivate) {

  static final HostText EMPTY = new HostText(Bytes.EMPTY, false);

  private static final ShellScript TEXT = ShellScript.of(HostText.class, "file-text.sh");

  /** Returns the command that reads a file. It follows no link that another user has planted. */
  public static Command question(String path, int maxBytes) {
    return TEXT.command(Integer.toString(maxBytes), path);
  }

  /**
   * Reads the answer; empty if it has no file.
   *
   * @param playbook the path of the playbook on the control machine
   */
  public static Optional<HostText> parse(byte[] answer, HostSession session, String playbook) {
    int end = 0;
    while (end < answer.length && answer[end] != 0) {
      end++;
    }
    String head = Bytes.of(answer, 0, end).text();
    int slash = head.indexOf('/');
    if (end == answer.length || slash < 1) {
      return Optional.empty();
    }
    String[] modes = head.substring(0, slash).strip().split("\n", -1);
    boolean isPrivate = !modes[0].matches("\\d*[4-7]");
    String directory = head.substring(slash);
    for (int i = 1; i < modes.length && !isPrivate; i++) {
      isPrivate = !modes[i].matches("\\d*[1357]") && !hasProject(directory, session, playbook);
      directory = directory.substring(0, Math.max(0, directory.lastIndexOf('/')));
    }
    return Optional.of(new HostText(Bytes.of(answer, end + 1, answer.length), isPrivate));
  }

  /** A directory around the project itself, such as a home, hides nothing from its readers. */
  private static boolean hasProject(String directory, HostSession session, String playbook) {
    try {
      return session.target().filter(target -> target.kind() == Target.Kind.LOCAL).isPresent()
          && new File(playbook).getCanonicalPath().startsWith(directory + "/");
    } catch (IOException _) {
      return false;
    }
  }
}
