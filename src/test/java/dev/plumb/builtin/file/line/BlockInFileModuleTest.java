package dev.plumb.builtin.file.line;

import static dev.plumb.builtin.file.line.TextEdits.FOLDER;
import static dev.plumb.builtin.file.line.TextEdits.assertEdit;
import static dev.plumb.builtin.file.line.TextEdits.file;
import static dev.plumb.builtin.file.line.TextEdits.missing;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.host.files.EditedFile;
import dev.plumb.module.ModuleHarness;
import dev.plumb.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockInFileModuleTest {

  private final ModuleHarness<BlockInFileModule.Spec, EditedFile> blockinfile =
      ModuleHarness.of(new BlockInFileModule());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          appends                            | {block: x, marker: '{mark}'}                       | a        | a,BEGIN,x,END,
          is in sync                         | {block: x, marker: '{mark}'}                       | BEGIN,x,END,b,| BEGIN,x,END,b,
          replaces in its place              | {block: y, marker: '{mark}', insertafter: b}       | a,BEGIN,x,END,b,| a,BEGIN,y,END,b,
          inserts after the last found       | {block: x, marker: '{mark}', insertafter: '^a'}    | a,a,b,   | a,a,BEGIN,x,END,b,
          inserts before the last found      | {block: x, marker: '{mark}', insertbefore: '^b'}   | a,b,     | a,BEGIN,x,END,b,
          inserts at the beginning           | {block: x, marker: '{mark}', insertbefore: BOF}    | a,       | BEGIN,x,END,a,
          appends without such a place       | {block: x, marker: '{mark}', insertbefore: '^z'}   | a,       | a,BEGIN,x,END,
          removes                            | {state: absent, marker: '{mark}'}                  | a,BEGIN,x,END,b,| a,b,
          removes an empty block             | {block: '', marker: '{mark}'}                      | a,BEGIN,x,END,b,| a,b,
          has other marks                    | {block: x, marker: '{mark}', marker_begin: A, marker_end: Z}| A,Z,| A,x,Z,
          finds a place in several lines     | {block: x, marker: '{mark}', insertafter: '(?m)a\\n^b'}| a,b,c,| a,b,BEGIN,x,END,c,
          keeps CRLF                         | {block: x, marker: '{mark}'}                       | a;       | a;BEGIN;x;END;
          """)
  void edits(String name, String args, String before, String after) {
    assertEdit(blockinfile, args, before, after);
  }

  @Test
  void keepsTheLineEndsOfTheBlock() {
    assertEdit(
        blockinfile,
        "{block: \"x\\\\r\\\\ny\\\\r\\\\n\", marker: '{mark}'}",
        "a,",
        "a,BEGIN,x;y;END,");
  }

  @Test
  void keepsEmptyLinesAndSpacesOfTheBlock() {
    assertEdit(
        blockinfile, "{block: \"\\n x \\n\\n\", marker: '{mark}'}", "a,", "a,BEGIN,, x ,,END,");
  }

  @Test
  void reportsWhatItDidAsAnsibleDoes() {
    BlockInFileModule module = new BlockInFileModule();
    BlockInFileModule.Spec spec = blockinfile.read("{path: /f, block: x}");

    assertThat(module.result(spec, missing(FOLDER), file("x"), List.of()))
        .containsEntry("msg", Value.text("File created"));
    assertThat(module.result(spec, file("a"), file("x"), List.of()))
        .containsEntry("msg", Value.text("Block inserted"));
    assertThat(module.result(spec, file("x"), file("x"), List.of()))
        .containsEntry("msg", Value.text(""));
  }

  @Test
  void hasTheMarkersOfAnsible() {
    blockinfile
        .plan("{path: /f, create: true, block: \"a\\nb\\n\"}", missing(FOLDER))
        .needs(
            """
            content: absent -> sha256:efd221b386f9
              write /f
                |# BEGIN ANSIBLE MANAGED BLOCK
                |a
                |b
                |# END ANSIBLE MANAGED BLOCK
            """);
    blockinfile.plan("{path: /f, state: absent}", missing(FOLDER)).isInSync();
  }

  @Test
  void rejectsAMarkerOfSeveralLines() {
    blockinfile.rejects(
        "{path: /f, block: a, marker: \"a\\n{mark}\"}",
        "Invalid arguments: The module blockinfile must have a \"marker\" of one line.");
  }

  @Test
  void dropsEmptyLinesAroundAMarker() {
    assertEdit(blockinfile, "{block: x, marker: \"\\n{mark}\\n\"}", "a,", "a,BEGIN,x,END,");
  }
}
