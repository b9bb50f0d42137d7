package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.value.Value;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb init}: writes a project or a role into a directory. */
public final class InitCommand implements Subcommand<InitCommand.Options> {

  /**
   * The options of the command.
   *
   * @param role the role to add to the project in the directory
   */
  public record Options(
      Path directory,
      boolean cluster,
      boolean linked,
      Optional<String> role,
      ClusterInventory inventory) {}

  private final Supplier<Value> schema;

  /**
   * @param schema returns the JSON Schema of playbooks
   */
  public InitCommand(Supplier<Value> schema) {
    this.schema = schema;
  }

  @Override
  public Usage usage() {
    return new Usage("init", "Write a new project, or add a role to one.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "0..1", "DIRECTORY", "Directory of the project (default: here).");
    Flags.value(spec, "NAME", "Add only a role, in roles/NAME.", "--role");
    Flags.flag(spec, "Write the playbooks, templates and inventory of the cluster.", "--cluster");
    Flags.flag(
        spec, "Write only its settings, and use the playbooks of the installed plumb.", "--linked");
    ClusterInventory.declare(spec);
  }

  /** The settings of the working directory belong to another project. */
  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    return List.of();
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    Optional<String> role = Flags.text(given, "--role");
    if (role.isPresent() && Flags.has(given, "--cluster")) {
      throw Flags.invalid("--role", "cannot be combined with --cluster");
    }
    // The name is also the prefix of the role's variables.
    if (role.isPresent() && !role.get().matches("[A-Za-z][A-Za-z0-9_-]*")) {
      throw Flags.invalid(
          "--role",
          "must be a name of letters, digits, - and _ that starts with a letter, but is \"%s\""
              .formatted(role.get()));
    }
    return new Options(
        Path.of(Flags.positionals(given).stream().findFirst().orElse(".")),
        Flags.has(given, "--cluster"),
        Flags.has(given, "--linked"),
        role,
        ClusterInventory.read(given));
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    Path target = environment.workingDirectory().resolve(options.directory()).normalize();
    String next;
    if (options.cluster()) {
      next = writeCluster(target, options, environment);
    } else if (options.role().isPresent()) {
      next = writeRole(target, options.directory(), options.role().get());
    } else {
      next = writeProject(target, options.directory());
    }
    environment.out().print(next);
    return ExitStatus.DONE.number();
  }

  private String writeProject(Path target, Path shown) {
    if (StarterProject.existsIn(target)) {
      int _ = StarterProject.settings(target).writeTo(target);
      return "Wrote %s, and left the project as it is. Add .plumb to your .gitignore.\n"
          .formatted(shown.resolve("plumb.yml").normalize());
    }
    boolean hasGitignore =
        Files.exists(target.resolve(StarterProject.GITIGNORE), LinkOption.NOFOLLOW_LINKS);
    int files = StarterProject.project(schema.get(), !hasGitignore, target).writeTo(target);
    return """
    Wrote %d files to %s. Next, in that directory:
        plumb check              # shows what would change: one file in your home directory
        plumb apply              # makes the changes
        plumb test roles/%s   # tests the role on a disposable host
    Then put your hosts into inventory/hosts.yml.
    """
            .formatted(
                files, shown.toString().equals(".") ? "this directory" : shown, StarterProject.ROLE)
        + (hasGitignore
            ? "Add "
                + StarterProject.SCHEMA
                + ", site.plan and vault-password to your .gitignore.\n"
            : "");
  }

  private static String writeRole(Path target, Path shown, String name) {
    Path role = Path.of("roles", name);
    if (Files.exists(target.resolve(role), LinkOption.NOFOLLOW_LINKS)) {
      throw new BadInputException(
          "Role exists", target.resolve(role) + " exists. Give the new role another name.");
    }
    int files =
        StarterProject.role(name, Files.exists(target.resolve(StarterProject.SCHEMA)))
            .writeTo(target);
    return """
    Wrote %1$d files to %2$s. Add %3$s to the roles of a play, or test it:
        plumb test %2$s
    """
        .formatted(files, shown.resolve(role).normalize(), name);
  }

  private static String writeCluster(Path target, Options options, ProcessEnvironment environment) {
    ClusterProject project = new ClusterProject(target, options.inventory(), environment);
    if (options.linked() && project.hasSettings()) {
      String site =
          project.hasSite()
              ? "plumb up applies your site.yml there, so that must have this line:\n    - import_playbook: playbooks/cluster.yml\n"
              : "";
      return "Wrote %d files to %s, and kept its settings.\n%sTo see what the installed playbooks would change, run there:\n    plumb up -C\n"
          .formatted(project.link(), options.directory(), site);
    }
    int files = options.linked() ? project.link() : project.copy();
    List<String> steps = new ArrayList<>(options.inventory().remainingSteps());
    steps.add(
        "plumb up -C    shows what would change; for hosts that ssh does not know, add --host-keys accept-new");
    steps.add("plumb up       brings up the cluster");
    steps.add("plumb status   shows its state");
    StringBuilder text =
        new StringBuilder(
            "Wrote %d files to %s. Next, in that directory:\n"
                .formatted(files, options.directory()));
    for (int i = 0; i < steps.size(); i++) {
      text.append("    %d. %s\n".formatted(i + 1, steps.get(i).replace("\n", "\n       ")));
    }
    return text
        + (options.linked() ? ".plumb/installed/docs/guide/" : "")
        + "cluster.md there is the manual.\n";
  }
}
