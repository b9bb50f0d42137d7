package dev.plumb.builtin.file.line;

import static dev.plumb.builtin.file.line.TextEdits.FOLDER;
import static dev.plumb.builtin.file.line.TextEdits.assertEdit;
import static dev.plumb.builtin.file.line.TextEdits.file;
import static dev.plumb.builtin.file.line.TextEdits.missing;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan.CheckVerdict;
import dev.plumb.host.files.EditedFile;
import dev.plumb.module.ModuleHarness;
import dev.plumb.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplaceModuleTest {

  private final ModuleHarness<ReplaceModule.Spec, EditedFile> replace =
      ModuleHarness.of(new ReplaceModule());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replaces every match               | {regexp: a, replace: x}                        | a,ba,       | x,bx,
          removes matches by default         | {regexp: '^#.*\\n'}                             | #1,b,#2,    | b,
          matches at each line               | {regexp: '^k=\\w+$', replace: k=2}              | k=1,ak=1,k=3| k=2,ak=1,k=2
          refers to groups                   | {regexp: '(\\w)=(?P<v>\\w)', replace: '\\1:\\g<v>'}| a=1,b=2,  | a:1,b:2,
          leaves $ in the new text           | {regexp: a, replace: '$1'}                     | a,          | $1,
          ignores text before "after"        | {regexp: k, replace: x, after: '^B$'}          | k,B,k,      | k,B,x,
          ignores text after "before"        | {regexp: k, replace: x, before: '^B$'}         | k,B,k,      | x,B,k,
          "before" alone means the last match| {regexp: k, replace: x, before: '^B$'}         | k,B,k,B,k,  | x,B,x,B,k,
          replaces between both              | {regexp: k, replace: x, after: '^B', before: '^B'}| k,B,k,B,k| k,B,x,B,k
          needs "after"                      | {regexp: k, replace: x, after: '^C'}           | k,          | k,
          is in sync without a match         | {regexp: z, replace: x}                        | a,          | a,
          """)
  void edits(String name, String args, String before, String after) {
    assertEdit(replace, args, before, after);
  }

  @Test
  void reportsTheNumberOfReplacementsAsAnsibleDoes() {
    ReplaceModule module = new ReplaceModule();
    ReplaceModule.Spec spec = replace.read("{path: /f, regexp: a, replace: b, after: x}");

    assertThat(module.result(spec, file("axaa"), file("axbb"), List.of()))
        .containsEntry("msg", Value.text("2 replacements made"));
    assertThat(module.result(spec, file("a"), file("a"), List.of()))
        .containsEntry(
            "msg", Value.text("Pattern for before/after params did not match the given file: /f"));
  }

  @Test
  void needsTheFile() {
    replace
        .plan("{path: /f, regexp: a}", missing(FOLDER))
        .isBlocked("File does not exist")
        .fixableByEarlierTask();
  }

  @Test
  void letsATextGrowInEachRun() {
    replace
        .plan("{path: /f, regexp: a, replace: aa}", file("a\n"))
        .acts(
            CheckVerdict.CHANGES,
            """
            content: sha256:87428fc52280 -> sha256:d9cd8155764c
              write /f
                |aa
            """);
  }
}
