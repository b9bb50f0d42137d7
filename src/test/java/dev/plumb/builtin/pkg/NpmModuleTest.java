package dev.plumb.builtin.pkg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NpmModuleTest {

  private final ModuleHarness<NpmModule.Spec, NpmModule.Found> npm =
      ModuleHarness.of(new NpmModule()).withReadOnly("npm");

  private static NpmModule.Found found(String version) {
    return new NpmModule.Found(Map.of("left", version), false, "3.0.0");
  }

  @Test
  void installsVersions() {
    npm.plan("{name: left, path: /a}", found("1.0.0")).isInSync();
    npm.plan("{name: left, path: /a, version: 2.0.0, ignore_scripts: true}", found("1.0.0"))
        .needs(
            """
            left: 1.0.0 -> 2.0.0
              run npm install --prefix /a --ignore-scripts left@2.0.0
            """);
    npm.plan("{name: left, global: true, state: latest}", found("1.0.0"))
        .needs("left: 1.0.0 -> 3.0.0\n  run npm install --global left@latest\n");
    npm.plan("{name: left, path: /a, state: absent}", found("1.0.0"))
        .needs("left: 1.0.0 -> absent\n  run npm uninstall left --prefix /a\n");
  }

  /** With packages of this directory, so that no registry is needed. */
  @Test
  void installsWhatPackageJsonLists(@TempDir Path folder) throws IOException {
    assumeTrue(
        LocalModuleRunner.run(Command.of("npm", "--version")) instanceof Exec.Exited exited
            && exited.succeeded(),
        "npm is not installed");
    Files.createDirectories(folder.resolve("left"));
    Files.writeString(
        folder.resolve("left/package.json"), "{\"name\": \"left\", \"version\": \"1.2.3\"}");
    Files.createDirectories(folder.resolve("app"));
    Files.writeString(
        folder.resolve("app/package.json"), "{\"dependencies\": {\"left\": \"file:../left\"}}");

    LocalModuleRunner.in(folder).apply(npm, "{path: %s/app}".formatted(folder));

    assertThat(folder.resolve("app/node_modules/left/package.json")).exists();
  }
}
