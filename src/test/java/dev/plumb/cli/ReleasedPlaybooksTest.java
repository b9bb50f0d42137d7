package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Commands and inventories name the cluster's playbooks, roles and variables, and hosts record its
 * tasks by name. With {@code -Dplumb.released=CHECKOUT}, the names of a release join the list.
 */
class ReleasedPlaybooksTest {

  private static final Path LIST = Path.of("src/test/resources/released/playbooks.txt");
  private static final Pattern VARIABLE = Pattern.compile("(?m)^([a-z]\\w*):");
  private static final Pattern NAME = Pattern.compile("(?m)^ *- name: (.* .*)");

  @Test
  void keepsEveryReleasedName() throws IOException {
    Set<String> released = new TreeSet<>(Files.readAllLines(LIST));
    String checkout = System.getProperty("plumb.released");
    if (checkout != null) {
      released.addAll(names(Path.of(checkout)));
      Files.write(LIST, released);
    }

    assertThat(released).contains("playbook cluster.yml", "variable container_cidr");
    released.removeAll(names(Path.of("")));
    assertThat(released).as("missing today").isEmpty();
  }

  private static Set<String> names(Path checkout) throws IOException {
    Set<String> names = new TreeSet<>();
    Path top = checkout.resolve("playbooks");
    for (Path file : yamlIn(top)) {
      Path path = top.relativize(file);
      String text = Files.readString(file);
      if (path.getNameCount() == 1) {
        names.add("playbook " + path);
        NAME.matcher(text).results().forEach(task -> names.add(path + ": " + task.group(1)));
      } else if (path.getNameCount() == 4) {
        String role = "role " + path.getName(1);
        switch (path.getName(2).toString()) {
          case "defaults" -> addVariables(text, names);
          case "modules" -> names.add("module " + path.getFileName());
          case "tasks" -> {
            names.add(role + " has " + path.getFileName());
            NAME.matcher(text).results().forEach(task -> names.add(role + ": " + task.group(1)));
          }
          default -> {}
        }
      }
    }
    for (Path file : yamlIn(checkout.resolve("inventory/group_vars"))) {
      addVariables(Files.readString(file), names);
    }
    return names;
  }

  private static void addVariables(String text, Set<String> names) {
    VARIABLE.matcher(text).results().forEach(found -> names.add("variable " + found.group(1)));
  }

  private static List<Path> yamlIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(".yml")).toList();
    }
  }
}
