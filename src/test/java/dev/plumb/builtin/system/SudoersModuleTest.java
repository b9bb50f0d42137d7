package dev.plumb.builtin.system;

import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TargetFile;
import dev.plumb.module.ModuleHarness;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SudoersModuleTest {

  private static final String INVALID = "Invalid arguments: The module sudoers must have ";

  private static final FileEntry FOLDER =
      new FileEntry.Directory(FileAttributes.ofNewFile(Permissions.NEW_FOLDER));
  private static final TargetFile ABSENT =
      new TargetFile(new FileEntry.Missing(), FOLDER, Optional.empty());

  private final ModuleHarness<SudoersModule.Spec, TargetFile> sudoers =
      ModuleHarness.of(new SudoersModule());

  @Test
  void writesAValidatedRule() {
    sudoers
        .plan(
            "{name: restarts, group: ops, runas: app, setenv: true, commands: [/bin/a b, /bin/c]}",
            ABSENT)
        .needs(
            """
            content: absent -> sha256:985049c22c2d
              write /etc/sudoers.d/restarts
                |%ops ALL=(app)NOPASSWD:SETENV: /bin/a b, /bin/c
            mode: absent -> 0440
            """);
  }

  @Test
  void removesARule() {
    sudoers.plan("{name: restarts, state: absent}", ABSENT).isInSync();
    sudoers
        .plan(
            "{name: restarts, state: absent}",
            new TargetFile(
                new FileEntry.Regular(FileAttributes.ofNewFile(Permissions.NEW_FILE)),
                FOLDER,
                Optional.empty()))
        .needs("rule: present -> absent\n  run rm -f /etc/sudoers.d/restarts\n");
  }

  @Test
  void rejectsWhatSudoWouldIgnore() {
    sudoers.rejects(
        "{name: a.b, user: a, commands: [/bin/a]}",
        INVALID + "a \"name\" without dots, slashes and spaces, or sudo ignores the file.");
    sudoers.rejects(
        "{name: a, commands: [/bin/a]}",
        INVALID + "\"commands\", and either \"user\" or \"group\".");
    sudoers.rejects(
        "{name: a, user: a}", INVALID + "\"commands\", and either \"user\" or \"group\".");
  }
}
