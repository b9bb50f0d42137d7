package dev.plumb.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.Needs;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.PlacementFunctions;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileObstaclesTest {

  private static final int NOBODY = 65534;

  @TempDir Path temp;

  @BeforeEach
  void prepare() throws IOException {
    Needs.root();
    Files.setAttribute(temp, "unix:mode", 0755);
    Files.createDirectory(temp.resolve("shared"));
    Files.setAttribute(temp.resolve("shared"), "unix:uid", NOBODY);
    Files.writeString(temp.resolve("file"), "");
  }

  private static FileObstacles look(List<String> prefix, ChangesFiles.ChangedPath target)
      throws Exception {
    Probe<FileObstacles> probe = FileObstacles.probe(target);
    List<String> words = new ArrayList<>(prefix);
    words.addAll(probe.questions().getFirst().words());
    Process process = new ProcessBuilder(words).start();
    Bytes out = Bytes.of(process.getInputStream().readAllBytes());
    Bytes err = Bytes.of(process.getErrorStream().readAllBytes());
    Exec ending = new Exec.Exited(process.waitFor(), out, err);
    assertThat(err.utf8()).isEmpty();
    return probe.read(List.of(ending)) instanceof Reading.Observed<FileObstacles>(var found)
        ? found
        : new FileObstacles("unreadable", "unreadable", "");
  }

  private ChangesFiles.ChangedPath target(String path, String owner, boolean follow) {
    return new ChangesFiles.ChangedPath(
        RemotePath.of(temp.resolve(path).toString()),
        owner.isEmpty() ? Optional.empty() : Optional.of(UserName.of(owner)),
        Optional.empty(),
        follow,
        false,
        Optional.of("sh"),
        Optional.of("name"));
  }

  private FileObstacles look(String path, String owner, boolean follow) throws Exception {
    return look(List.of(), target(path, owner, follow));
  }

  @Test
  void findsNoneWhereAChangeSucceeds() throws Exception {
    FileObstacles none = new FileObstacles("", "", "");
    assertThat(look("file", "nobody", true)).isEqualTo(none);
    assertThat(look("new", "", false)).isEqualTo(none);
    assertThat(look("a/b/c", "1234", false))
        .isEqualTo(
            new FileObstacles(
                "", "", "There is no directory " + temp.resolve("a/b") + " on the host"));
    assertThat(look("shared", "", false)).isEqualTo(none);
    Files.createSymbolicLink(temp.resolve("link"), Path.of("shared"));
    assertThat(look("link/new", "", true)).isEqualTo(none);
  }

  @Test
  void findsAnUnknownUser() throws Exception {
    String reason = "There is no user nosuchuser on the host";
    assertThat(look("file", "nosuchuser", true)).isEqualTo(new FileObstacles(reason, reason, ""));
  }

  @Test
  void findsAMissingValidator() throws Exception {
    var target =
        new ChangesFiles.ChangedPath(
            RemotePath.of(temp.resolve("file").toString()),
            Optional.empty(),
            Optional.empty(),
            false,
            false,
            Optional.of("/usr/sbin/novisudo"),
            Optional.empty());
    assertThat(look(List.of(), target))
        .isEqualTo(
            new FileObstacles(
                "",
                "There is no program /usr/sbin/novisudo on the host to validate the file with",
                ""));
  }

  @Test
  void findsALinkThatIsNotFollowed() throws Exception {
    Path link = Files.createSymbolicLink(temp.resolve("shared/conf"), temp.resolve("file"));
    String reason =
        link
            + " is a symbolic link in a directory that other users can write to, so it is not"
            + " followed; remove it, or run the task as its owner (become_user)";
    assertThat(look("shared/conf", "", true)).isEqualTo(new FileObstacles(reason, reason, ""));
    assertThat(look("shared/conf", "", false)).isEqualTo(new FileObstacles("", "", ""));
  }

  @Test
  void findsWhatAnotherUserMayNotDo() throws Exception {
    List<String> nobody =
        List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups");
    assertThat(look(nobody, target("file", "", true)))
        .isEqualTo(
            new FileObstacles(
                temp.resolve("file") + " belongs to another user",
                "This user has no permission to write to the directory "
                    + temp
                    + "; to run the task as root, set become: true",
                ""));
    assertThat(look(nobody, target("shared/new", "nobody", true)))
        .isEqualTo(new FileObstacles("", "", ""));
    assertThat(look(nobody, target("shared/new", "root", true)).entry())
        .isEqualTo("Only root can give a file to user root");
  }

  /** Such as a mount point, beside the list of mount points. */
  @Test
  void doNotConcernOtherFiles() {
    FileObstacles readOnly = new FileObstacles("read-only", "read-only", "");
    RemotePath list = RemotePath.of("/etc/fstab");

    for (String path : List.of("/srv/data", "/etc/fstab.d", "/etc/fstab")) {
      Step step =
          new Step.Run(
              Command.shell(ShellScript.of(PlacementFunctions.class, "enter.sh").text(), path));
      Plan<String> plan = Plan.of(List.of(Change.of("mounted", "no", "yes", step)), "");

      assertThat(readOnly.check(plan, list).equals(plan)).isNotEqualTo(path.equals("/etc/fstab"));
    }
  }

  @Test
  void findsMountPointsAndReadOnlyFileSystems() throws Exception {
    Path file = temp.resolve("file");
    assumeTrue(mount("--bind", file, file) == 0, "needs the right to mount");
    try {
      assertThat(look("file", "", true))
          .isEqualTo(
              new FileObstacles(
                  "",
                  file
                      + " is a mount point, so it cannot be replaced; with unsafe_writes: true,"
                      + " copy, template, lineinfile and get_url write into it",
                  ""));
      assertThat(mount("-oremount,bind,ro", file, file)).isZero();
      assertThat(look("file", "", true).attributes())
          .isEqualTo(file + " is immutable or on a read-only file system");
    } finally {
      new ProcessBuilder("umount", file.toString()).start().waitFor();
    }
  }

  private static int mount(String option, Path from, Path to) throws Exception {
    return new ProcessBuilder("mount", option, from.toString(), to.toString()).start().waitFor();
  }
}
