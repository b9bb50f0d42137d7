package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.process.PlumbProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The commands of the CI recipes in the project of the guide for teams, whose default is staging.
 */
@Tag("process")
class TeamRecipesTest {

  private static final Pattern FILE =
      Pattern.compile("```yaml\n# (\\S+\\.yml)\n(.*?)```\n", Pattern.DOTALL);

  /** Ends before the shell's operators, and before the quote of Jenkins. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?m)(?:command: |plumb )((?:test|plan|check|prune|apply|\\$\\{\\{ inputs)\\b(?! show).*?)(?: \\|\\|| 2>|'|$)");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"github.yml", "gitlab.yml"})
  void deploysAndWatchesProduction(String name) throws IOException {
    Project project = projectOfTheGuide();
    String recipe = recipe(name);

    assertThat(run(project, job(recipe, "plan"))).as(project::output).containsExactly(2);
    Files.move(
        project.file("site.plan"),
        Files.createDirectory(project.file(".reviewed")).resolve("site.plan"));
    assertThat(run(project, job(recipe, "deploy"))).as(project::output).containsExactly(2, 0);
    assertThat(project.file("shop").toFile().list())
        .containsExactlyInAnyOrder("production-web1", "production-web2");

    assertThat(project.plumb("runs", "-i", "inventory/production")).isZero();
    assertThat(project.output()).contains("apply");

    assertThat(run(project, job(recipe, "drift"))).as(project::output).containsExactly(0);
    project.write("shop/production-web2/app.conf", "edited by hand");
    assertThat(run(project, job(recipe, "drift"))).as(project::output).containsExactly(2);
    assertThat(project.output()).contains("web2  settings", "(drift)");
  }

  @Test
  void namesProductionInEachCommandThatHasNoPlan() throws IOException {
    for (String name :
        List.of("github.yml", "gitlab.yml", "Jenkinsfile", "cron", "plumb-check.service")) {
      assertThat(commands(recipe(name)))
          .as(name)
          .filteredOn(command -> !command.startsWith("apply --plan "))
          .isNotEmpty()
          .allMatch(command -> command.contains(" -i inventory/production"));
    }
  }

  private Project projectOfTheGuide() throws IOException {
    Project project = new Project(folder);
    FILE.matcher(Files.readString(Path.of("docs/guide/team.md")))
        .results()
        .forEach(file -> project.write(file.group(1), file.group(2)));
    project.variables.put("HOME", folder.toString());
    // The recipes have relative paths, and a JVM cannot change its working directory.
    project.launcher.addAll(PlumbProcess.of(Main.class, folder, List.of()).command());
    return project;
  }

  /** Returns a recipe with the value of its variable for the inventory, and without the login. */
  private static String recipe(String name) throws IOException {
    String text = Files.readString(Path.of("docs/ci", name));
    String inventory = text.replaceFirst("(?s).*?\n  PLUMB_INVENTORY: (\\S+).*", "$1");
    return text.replace("${{ env.PLUMB_INVENTORY }}", inventory)
        .replace("\"$PLUMB_INVENTORY\"", inventory)
        .replace(" $_login", "");
  }

  private static String job(String recipe, String name) {
    return recipe.replaceFirst("(?s).*?\n( {2}|)" + name + ":\n(.*?)\n\n\\1\\S.*", "$2");
  }

  private static List<String> commands(String text) {
    return COMMAND.matcher(text).results().map(found -> found.group(1)).toList();
  }

  /** Returns the exit status of each command of a job. */
  private static List<Integer> run(Project project, String job) {
    List<Integer> statuses = new ArrayList<>();
    for (String command : commands(job)) {
      // Another build may change this machine as well.
      statuses.add(project.plumb((command + " --lock-timeout 600").split(" ")));
    }
    return statuses;
  }
}
