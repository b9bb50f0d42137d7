package dev.plumb.project.ansible;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Starts a script of this package with the Python of the installed Ansible. */
final class PythonScript {
  /**
   * It imports nothing from the working directory. Its first argument is the module that the
   * scripts share.
   */
  private static final String PREAMBLE =
      """
      import sys; del sys.path[0]
      sys.modules["plugin_variables"] = type(sys)("plugin_variables")
      exec(sys.argv.pop(), vars(sys.modules["plugin_variables"]))
      """;

  private PythonScript() {}

  static Process start(String name, Locations locations) throws IOException {
    String python = locations.installation().map(InstalledAnsible::python).orElse("python3");
    // Its output could contain secrets. It writes nothing into the project (-B).
    return new ProcessBuilder(
            python, "-B", "-c", PREAMBLE + text(name), text("plugin_variables.py"))
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  private static String text(String name) throws IOException {
    try (InputStream script =
        Objects.requireNonNull(PythonScript.class.getResourceAsStream(name))) {
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
