package dev.plumb.cli.command;

import dev.plumb.diagnostic.InputFile;
import dev.plumb.json.JsonWriter;
import dev.plumb.value.Value;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of a small working project, and of a new role. */
final class StarterProject {

  static final String ROLE = "hello";
  static final String SCHEMA = "plumb.schema.json";
  static final String GITIGNORE = ".gitignore";

  private static final List<String> ROLE_FILES =
      List.of(
          "defaults/main.yml",
          "tasks/main.yml",
          "handlers/main.yml",
          "templates/app.conf.ftl",
          "tests/verify.yml");

  private static final Pattern PLAY = Pattern.compile("(?m)^(- \\{?|  )(hosts|import_playbook):");

  private StarterProject() {}

  /**
   * Returns a project with one role.
   *
   * @param withGitignore false for a directory that has its own
   */
  static NewFiles project(Value schema, boolean withGitignore, Path directory) {
    NewFiles files = role(ROLE, true);
    files.add("health.yml", schemaHint("") + read("project/health.yml", ROLE));
    files.add(
        "plumb.yml",
        read("project/plumb.yml", ROLE)
            + "inventory: inventory/hosts.yml\nhealth: health.yml\n"
            + projectSetting(directory));
    files.add("inventory/hosts.yml", read("project/inventory/hosts.yml", ROLE));
    files.add("site.yml", schemaHint("") + read("project/site.yml", ROLE));

    files.add(SCHEMA, JsonWriter.readable(schema) + "\n");
    if (withGitignore) {
      files.add(GITIGNORE, read("project/gitignore", ROLE));
    }
    return files;
  }

  /** Returns whether a directory has playbooks, or what only they would use. */
  static boolean existsIn(Path directory) {
    File[] files = directory.toFile().listFiles();
    return files != null
        && Stream.of(files)
            .anyMatch(file ->
                file.getName()
                        .matches(
                            "ansible\\.cfg|site\\.ya?ml|inventory|playbooks|roles|(group|host)_vars")
                    || (file.getName().matches(".*\\.ya?ml") && hasPlay(file.toPath())));
  }

  private static boolean hasPlay(Path file) {
    try {
      return PLAY.matcher(InputFile.text(file)).find();
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns what such a directory lacks. Only Ansible's projects have its configuration. */
  static NewFiles settings(Path directory) {
    NewFiles files = new NewFiles();
    files.add(
        "plumb.yml",
        read("project/plumb.yml", ROLE)
            + (Files.exists(directory.resolve("ansible.cfg")) ? "ansible: true\n" : "")
            + projectSetting(directory));
    return files;
  }

  /**
   * Returns the files of a role, relative to its project.
   *
   * @param hasSchema whether the project has a schema for editors
   */
  static NewFiles role(String name, boolean hasSchema) {
    NewFiles files = new NewFiles();
    for (String file : ROLE_FILES) {
      boolean hasTasks = file.endsWith(".yml") && !file.startsWith("defaults/");
      files.add(
          "roles/" + name + "/" + file,
          (hasSchema && hasTasks ? schemaHint("../../../") : "") + read("role/" + file, name));
    }
    return files;
  }

  private static String schemaHint(String pathToProject) {
    return "# yaml-language-server: $schema=" + pathToProject + SCHEMA + "\n";
  }

  static String read(String file, String role) {
    try (InputStream in = StarterProject.class.getResourceAsStream("starter/" + file)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .replace("@ROLE@", role)
          .replace("@PREFIX@", role.replace('-', '_'));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the lines that name a new project. Directories of two teams often have one name. */
  static String projectSetting(Path directory) {
    return "# Hosts know the project by this name. Keep it when the repository moves.\nproject: %s_%06x\n"
        .formatted(
            ("" + directory.getFileName())
                .replaceAll("[^\\w-]+", "-")
                .replaceFirst("^[^A-Za-z]", "p$0"),
            ThreadLocalRandom.current().nextInt(1 << 24));
  }
}
