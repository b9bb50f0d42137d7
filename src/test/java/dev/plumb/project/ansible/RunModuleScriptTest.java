package dev.plumb.project.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.ShellScript;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which Python runs a module. The scripts here only print what a Python of that version would. */
class RunModuleScriptTest {

  @TempDir private Path bin;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3.6.8  | echo {old}                                 | {old}
          3.6.8  | echo {failed}; exit 1                      | {failed}
          3.6.8  | echo SyntaxError: future >&2; exit 1       | {new}
          3.8.1  | echo '{"Ansible requires Python"}'; exit 1 | {new}
          3.11.2 | echo SyntaxError: own >&2; exit 1          | SyntaxError: own
          """)
  void takesAnotherPythonOnlyIfPython3CannotLoadTheModule(
      String version, String body, String expected) throws Exception {
    python("python3", version, body);
    python("python3.14", "3.14.0", "echo {new}");
    ProcessBuilder builder =
        new ProcessBuilder(
                ShellScript.of(getClass(), "run-module.sh").command("stdin", "auto").words())
            .redirectErrorStream(true);
    builder.environment().put("PATH", bin + ":/usr/bin:/bin");

    Process process = builder.start();
    try (var input = process.outputWriter(StandardCharsets.UTF_8)) {
      input.write("{}\n");
    }

    assertThat(process.getInputStream()).hasContent(expected);
  }

  private void python(String name, String version, String body) throws IOException {
    Path file =
        Files.writeString(
            bin.resolve(name),
            "#!/bin/sh\n[ \"$1\" != -V ] || exec echo Python %s\n%s\n".formatted(version, body));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
