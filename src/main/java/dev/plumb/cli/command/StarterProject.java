package dev.plumb.cli.command;

import dev.plumb.json.JsonWriter;
import dev.plumb.value.Value;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;

/** The files of a small working project, and of a new role. */
final class StarterProject {

  static final String ROLE = "hello";
  static final String SCHEMA = "plumb.schema.json";
  static final String GITIGNORE = ".gitignore";

  private static final String HEALTH = "health.yml";

  private static final List<String> ROLE_FILES =
      List.of(
          "defaults/main.yml",
          "tasks/main.yml",
          "handlers/main.yml",
          "templates/app.conf.ftl",
          "tests/verify.yml");

  private StarterProject() {}

  /**
   * Returns a project with one role.
   *
   * @param withGitignore false for a directory that has its own
   */
  static NewFiles project(Value schema, boolean withGitignore, Path directory) {
    NewFiles files = role(ROLE, true);
    String settings = read("project/plumb.yml", ROLE);
    if (Files.exists(directory.resolve(HEALTH), LinkOption.NOFOLLOW_LINKS)) {
      // The directory's own playbook of that name may change hosts.
      settings = settings.replace("health: ", "# health: ");
    } else {
      files.add(HEALTH, schemaHint("") + read("project/" + HEALTH, ROLE));
    }
    files.add("plumb.yml", settings + projectSetting(directory));
    files.add("inventory/hosts.yml", read("project/inventory/hosts.yml", ROLE));
    files.add("site.yml", schemaHint("") + read("project/site.yml", ROLE));

    files.add(SCHEMA, JsonWriter.readable(schema) + "\n");
    if (withGitignore) {
      files.add(GITIGNORE, read("project/gitignore", ROLE));
    }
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
