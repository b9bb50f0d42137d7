package dev.plumb.builtin.file.line;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan;
import dev.plumb.host.files.EditedFile;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.TargetFile;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.ModuleHarness;
import dev.plumb.value.Bytes;
import dev.plumb.value.FileMode;
import java.util.Optional;

/** For tests of modules that edit a file. A comma stands for a line end, a semicolon for CRLF. */
final class TextEdits {

  static final FileEntry FOLDER =
      new FileEntry.Directory(FileAttributes.ofNewFile(FileMode.of("0755")));

  private TextEdits() {}

  static EditedFile file(String text) {
    return new EditedFile(
        new TextFile.Present(Bytes.utf8(text)),
        new TargetFile(
            new FileEntry.Regular(FileAttributes.ofNewFile(FileMode.of("0644"))),
            FOLDER,
            Optional.empty()));
  }

  static EditedFile missing(FileEntry folder) {
    return new EditedFile(
        new TextFile.Missing(), new TargetFile(new FileEntry.Missing(), folder, Optional.empty()));
  }

  /** Asserts what a task makes of a text, and that it is in sync if that is the same. */
  static <S extends Record> void assertEdit(
      ModuleHarness<S, EditedFile> module, String args, String before, String after) {
    String yaml = "{path: /f, " + args.replaceAll("^\\{|}$", "").replace("\\\\", "\\") + "}";
    Plan<EditedFile> plan = module.plan(yaml, file(text(before))).plan();

    assertThat(
            plan instanceof Plan.Needed<EditedFile>(var _, var expected)
                ? expected.text().text()
                : text(before))
        .as("%s", plan)
        .isEqualTo(text(after));
    assertThat(plan instanceof Plan.InSync).isEqualTo(before.equals(after));
  }

  private static String text(String shown) {
    return shown.replace(";", "\r\n").replace(",", "\n");
  }
}
