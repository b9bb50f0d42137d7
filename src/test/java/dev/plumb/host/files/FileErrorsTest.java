package dev.plumb.host.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.Exec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileErrorsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "stat: cannot statx 'no': No such file or directory",
        "stat: cannot stat 'no': No such file or directory (os error 2)",
        "cat: f/x: Not a directory (os error 20)",
        "cat: can't open 'no': No such file or directory",
        "ls: unknown io error: '\"f/x\"', 'Os { code: 20, kind: NotADirectory, message: \"Not a"
            + " directory\" }'"
      })
  void recognizesAnAbsence(String error) {
    assertThat(FileErrors.isMissing(Exec.Exited.of(1, "", error + "\n"))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "stat: cannot stat '/root/x': Permission denied (os error 13)",
        "stat: cannot stat 'x': Input/output error (os error 5)",
        "cat: x: No such file or directory: Permission denied",
        "cat: a: No such file or directory\ncat: b: Input/output error"
      })
  void doesNotTakeAFailureForAnAbsence(String error) {
    assertThat(FileErrors.isMissing(Exec.Exited.of(1, "", error + "\n"))).isFalse();
  }
}
