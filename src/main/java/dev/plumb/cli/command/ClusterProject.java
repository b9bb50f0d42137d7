package dev.plumb.cli.command;

import dev.plumb.cli.option.LinkedProject;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.process.ProcessEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes a cluster project: its settings, and a copy of the playbooks or a link to them. */
record ClusterProject(Path target, ClusterInventory inventory, ProcessEnvironment environment) {

  private static final String INVENTORY = "inventory/hosts.yml";
  private static final List<Path> PAGES =
      List.of(
          Path.of("docs/guide/cluster.md"),
          Path.of("docs/guide/notebook.md"),
          Path.of("docs/reference/cluster-reference.md"),
          Path.of("docs/reference/cluster-settings.md"));

  /** A project has its pages side by side, next to its playbooks. */
  private static final Pattern WAY_UP =
      Pattern.compile("(?<=]\\()\\.\\./(?:guide|reference|\\.\\.)/");

  /** A link to a page of the manual that a project lacks. */
  private static final Pattern OTHER_PAGE =
      Pattern.compile(
          "\\[([^\\]]*)]\\((?!#|https?:|playbooks/|%s)[^)]*\\)"
              .formatted(
                  String.join(
                      "|",
                      PAGES.stream()
                          .map(page -> Pattern.quote(page.getFileName().toString()))
                          .toList())));

  /** Writes a project with its own playbooks, and returns the number of files. */
  int copy() {
    Path home = home();
    NewFiles files = settings();
    try {
      for (String top : List.of("playbooks", "templates")) {
        try (Stream<Path> tree = Files.walk(home.resolve(top))) {
          for (Path file : tree.filter(ClusterProject::isSource).toList()) {
            files.add(home.relativize(file), Files.readAllBytes(file));
          }
        }
      }
      for (Path page : PAGES) {
        String text = WAY_UP.matcher(Files.readString(home.resolve(page))).replaceAll("");
        files.add(page.getFileName().toString(), OTHER_PAGE.matcher(text).replaceAll("$1"));
      }
    } catch (IOException e) {
      throw incomplete(e.getMessage() + " cannot be read");
    }
    return files.writeTo(target);
  }

  /** Returns whether the directory has an inventory already, as a copied project does. */
  boolean hasSettings() {
    return Files.exists(target.resolve(INVENTORY));
  }

  /** Returns whether it has settings, and plays of its own beside them. */
  boolean hasSite() {
    return hasSettings() && Files.exists(target.resolve(LinkedProject.SITE));
  }

  /** Writes a linked project around the settings, or with new ones; returns the number of files. */
  int link() {
    if (!Files.isDirectory(home().resolve(LinkedProject.PLAYBOOKS))) {
      throw incomplete(LinkedProject.PLAYBOOKS + " is missing");
    }
    if (Files.exists(target.resolve(LinkedProject.PLAYBOOKS), LinkOption.NOFOLLOW_LINKS)) {
      throw new BadInputException(
          "Project exists",
          "%s exists, and plumb init replaces no file. To turn a copied project into a linked one, first move its directories playbooks and templates away."
              .formatted(target.resolve(LinkedProject.PLAYBOOKS)));
    }
    NewFiles files = hasSettings() && inventory.isExample() ? new NewFiles() : settings();
    if (!hasSite()) {
      files.add(LinkedProject.SITE, StarterProject.read("cluster/site.yml", ""));
    }
    files.add(
        "templates/jupyter/Dockerfile.ftl", StarterProject.read("cluster/Dockerfile.ftl", ""));
    int written = files.writeTo(target);
    LinkedProject.create(environment.in(target, environment.prompter()));
    return written + 1;
  }

  private NewFiles settings() {
    NewFiles files = new NewFiles();
    files.add(INVENTORY, inventory.text());
    files.add(
        "plumb.yml",
        "# Defaults for options.\ninventory: inventory/hosts.yml\nwarm: auto\n"
            + StarterProject.projectSetting(target));
    return files;
  }

  /** Every installed form has the cluster's files in the directory of the launcher. */
  private Path home() {
    return environment.home().orElseThrow(() -> incomplete("plumb runs without its launcher"));
  }

  private static boolean isSource(Path file) {
    return Files.isRegularFile(file) && !file.toString().endsWith(".pyc");
  }

  private static BadInputException incomplete(String cause) {
    return new BadInputException(
        "Cluster project not found",
        "The files of the cluster belong next to the launcher, but %s. Install plumb again."
            .formatted(cause));
  }
}
