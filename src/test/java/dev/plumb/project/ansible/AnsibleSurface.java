package dev.plumb.project.ansible;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An option that Ansible obeys, as {@code system-tests/ansible/ansible-surface} records it.
 *
 * @param owner {@code base}, {@code keywords} or a plugin
 */
public record AnsibleSurface(String owner, String option, List<String> words) {

  /** Returns those that can change a result. */
  public static List<AnsibleSurface> withEffect() throws IOException {
    Path directory = Path.of("src/test/resources/ansible");
    List<String> harmless = Files.readAllLines(directory.resolve("no-effect.txt"));
    return Files.readAllLines(directory.resolve("surface.txt")).stream()
        .map(line -> List.of(line.split(" ")))
        .filter(words -> harmless.stream().noneMatch(words.getFirst()::matches))
        .map(words ->
            new AnsibleSurface(
                words.getFirst().split("\\.")[0], words.getFirst(), words.subList(1, words.size())))
        .toList();
  }

  /** Returns the names of a kind ({@code ini}, {@code env}, {@code vars}), the strongest first. */
  public List<String> names(String kind) {
    return words.reversed().stream()
        .filter(word -> word.startsWith(kind + ":"))
        .map(word -> word.substring(kind.length() + 1))
        .toList();
  }
}
