package dev.plumb.builtin.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.file.line.LineInFileModule;
import dev.plumb.host.files.ChattrFlags;
import dev.plumb.host.files.EditedFile;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.LabelledModule;
import dev.plumb.host.files.LabelledModule.Found;
import dev.plumb.host.files.TargetFile;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.ModuleHarness;
import dev.plumb.value.FileMode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The SELinux arguments of {@code file}, {@code copy} and {@code template}. */
class LabelledModuleTest {

  private static final String VAR = "system_u:object_r:var_t:s0";
  private static final String WEB = "system_u:object_r:httpd_sys_content_t:s0";
  private static final String TASK =
      "{path: /srv/web, state: directory, setype: httpd_sys_content_t";

  private final ModuleHarness<FileSpec, Found<FileFound>> file =
      ModuleHarness.of(new LabelledModule<>(new FileModule()));

  private static Found<FileFound> found(FileEntry entry, String... contexts) {
    FileEntry folder = new FileEntry.Directory(FileAttributes.ofNewFile(FileMode.of("0755")));
    return new Found<>(
        new FileFound(entry, List.of(folder), Optional.empty(), List.of()),
        Optional.of(List.of(contexts)),
        Optional.empty());
  }

  private static Found<FileFound> folder(String... contexts) {
    return found(new FileEntry.Directory(FileAttributes.ofNewFile(FileMode.of("0755"))), contexts);
  }

  @Test
  void setsTheContext() {
    file.plan(TASK + "}", folder(VAR))
        .needs(
            """
            SELinux context: system_u:object_r:var_t:s0 -> system_u:object_r:httpd_sys_content_t:s0
              run chcon -t httpd_sys_content_t /srv/web
            """);
    file.plan(TASK + "}", folder(WEB)).isInSync();
    file.plan(TASK + ", recurse: true}", folder(WEB, VAR))
        .needs(
            """
            SELinux context: system_u:object_r:httpd_sys_content_t:s0, system_u:object_r:var_t:s0 -> system_u:object_r:httpd_sys_content_t:s0
              run chcon -t httpd_sys_content_t /srv/web
            """);
  }

  @Test
  void setsTheContextOfANewDirectory() {
    assertThat(file.plan(TASK + "}", found(new FileEntry.Missing())).plan().toString())
        .contains("run mkdir /srv/web", "run chcon -t httpd_sys_content_t /srv/web");
  }

  @Test
  void changesNothingWithoutSelinux() {
    file.plan(TASK + "}", new Found<>(folder().file(), Optional.empty(), Optional.empty()))
        .isInSync();
    file.plan("{path: /srv/web, state: directory}", folder(VAR)).isInSync();
  }

  private static Found<FileFound> file(String... attributes) {
    Found<FileFound> found =
        found(new FileEntry.Regular(FileAttributes.ofNewFile(FileMode.of("0644"))));
    return new Found<>(found.file(), Optional.empty(), Optional.of(List.of(attributes)));
  }

  @Test
  void setsAttributes() {
    file.plan("{path: /f, attributes: +i}", file("A"))
        .needs(
            """
            attributes: A -> Ai
              run chattr +i /f
            """);
    file.plan("{path: /f, attr: -i}", file("Ai"))
        .needs(
            """
            attributes: Ai -> A
              run chattr -i /f
            """);
    file.plan("{path: /f, attributes: a}", file("Ai"))
        .needs(
            """
            attributes: Ai -> a
              run chattr +a -Ai /f
            """);
    for (String same : List.of("iA", "=Ai", "+i", "-a")) {
      file.plan("{path: /f, attributes: " + same + "}", file("Ai")).isInSync();
    }
  }

  @Test
  void changesAnImmutableFileAndLocksItAgain() {
    file.plan("{path: /f, mode: '0600', attributes: +i}", file("Ai"))
        .needs(
            """
            mode: 0644 -> 0600
              run chattr -i /f
              run chmod 0600 /f
              run chattr +Ai /f
            """);
  }

  @Test
  void changesNoLabelOfAFileThatNeedNotExist() {
    ModuleHarness.of(new LabelledModule<>(new LineInFileModule()))
        .plan(
            "{path: /f, state: absent, line: x, attributes: +i}",
            new Found<>(
                new EditedFile(
                    new TextFile.Missing(),
                    new TargetFile(
                        new FileEntry.Missing(), new FileEntry.Missing(), Optional.empty())),
                Optional.empty(),
                Optional.of(List.of())))
        .isInSync();
  }

  @Test
  void leavesTheExtentsFlagOfAFullSetToTheFileSystem() {
    assertThat(ChattrFlags.of("ae")).isEqualTo(ChattrFlags.of("=a"));
  }

  @Test
  void rejectsWhatAreNoAttributes() {
    file.rejects(
        "{path: /f, attributes: +e}",
        "Invalid argument: The argument \"attributes\" must be letters of chattr (aAcCdDFijmPsStTux),"
            + " after +, - or = if any, but was \"+e\".");
  }

  @Test
  void rejectsWhatIsNoContext() {
    file.rejects(
        "{path: /f, setype: '-x'}",
        "Invalid arguments: The module file must have parts of an SELinux context such as"
            + " httpd_sys_content_t, but was given \"-x\".");
  }

  @Test
  void refusesTheDefaultContextOnlyWithSelinux() {
    String task = "{path: /srv/web, setype: _default}";

    file.plan(task, folder(VAR)).isBlocked("Default SELinux context is not supported");
    file.plan(task, new Found<>(folder().file(), Optional.empty(), Optional.empty())).isInSync();
  }
}
