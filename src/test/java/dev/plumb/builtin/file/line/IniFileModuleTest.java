package dev.plumb.builtin.file.line;

import static dev.plumb.builtin.file.line.TextEdits.FOLDER;
import static dev.plumb.builtin.file.line.TextEdits.assertEdit;
import static dev.plumb.builtin.file.line.TextEdits.missing;

import dev.plumb.host.files.EditedFile;
import dev.plumb.module.ModuleHarness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IniFileModuleTest {

  private final ModuleHarness<IniFileModule.Spec, EditedFile> ini =
      ModuleHarness.of(new IniFileModule());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          changes a value                | {section: s, option: k, value: 2}            | [r],k=1,[s],k=1,x=1,| [r],k=1,[s],k = 2,x=1,
          is in sync                     | {section: s, option: k, value: 2}            | [s],k = 2             | [s],k = 2
          writes no spaces               | {section: s, option: k, value: 2, no_extra_spaces: true}| [s],k = 2, | [s],k=2,
          ignores spaces                 | {section: s, option: k, value: 2, ignore_spaces: true}| [s],k=2,  | [s],k=2,
          adds to the end of a section   | {section: s, option: k, value: 2}            | [s],a=1,,# about t,[t],k=1,| [s],a=1,k = 2,,# about t,[t],k=1,
          adds a section                 | {section: s, option: k, value: 2}            | [r],k=1               | [r],k=1,[s],k = 2,
          activates a commented option   | {section: s, option: k, value: 2}            | [s],#k=1,a=1,         | [s],k = 2,a=1,
          leaves a commented option      | {section: s, option: k, value: 2, modify_inactive_option: false}| [s],#k=1, | [s],k = 2,#k=1,
          edits before the first section | {option: k, value: 2}                        | k=1,[s],k=1,          | k = 2,[s],k=1,
          has no section without a name  | {section: '', option: k, value: 2}           | k=1,[s],k=1,          | k = 2,[s],k=1,
          removes duplicates             | {section: s, option: k, value: 2}            | [s],k=1,k=2,          | [s],k = 2,
          keeps several values           | {section: s, option: k, values: [1, 2]}      | [s],k = 2,k = 3,      | [s],k = 2,k = 1,
          adds to other values           | {section: s, option: k, values: [1], exclusive: false}| [s],k = 3,   | [s],k = 3,k = 1,
          writes an option alone         | {section: s, option: k, allow_no_value: true}| [s],a,                | [s],a,k,
          removes an option              | {section: s, option: k, state: absent}       | [s],k=1,a=1,[t],k=1,  | [s],a=1,[t],k=1,
          removes a section              | {section: s, state: absent}                  | [r],a=1,[s],k=1,[t],  | [r],a=1,[t],
          adds an empty section          | {section: s}                                 | [r],                  | [r],[s],
          keeps CRLF                     | {section: s, option: k, value: 2}            | [s];k=1;              | [s];k = 2;
          """)
  void edits(String name, String args, String before, String after) {
    assertEdit(ini, args, before, after);
  }

  @Test
  void createsTheFile() {
    ini.plan("{path: /d/f, section: s, option: k, value: v}", missing(FOLDER))
        .needs(
            """
            content: absent -> sha256:fa0c542ff7eb
              write /d/f
                |[s]
                |k = v
            """);
    ini.plan("{path: /d/f, section: s, state: absent}", missing(FOLDER)).isInSync();
  }

  @Test
  void needsAValue() {
    ini.rejects(
        "{path: /f, section: s, option: k}",
        "Invalid arguments: The module ini_file must have a \"value\" for the option, or"
            + " \"allow_no_value: true\".");
  }
}
