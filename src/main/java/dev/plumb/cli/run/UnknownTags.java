package dev.plumb.cli.run;

import dev.plumb.cli.option.HostOptions;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.Language;
import dev.plumb.engine.prepare.TagFilter;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.inventory.Misspelling;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Task;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the tags of {@code --tags} and {@code --skip-tags} that no task has. */
public final class UnknownTags {

  private static final Set<String> SPECIAL = Set.of("all", "always", "never", "tagged", "untagged");

  private UnknownTags() {}

  /**
   * Returns a warning for each one that another playbook may have.
   *
   * @throws BadInputException if one is misspelt, or if they select nothing
   */
  public static List<Diagnostic> check(List<Playbook> playbooks, HostOptions options) {
    TagFilter tags = options.run().tags();
    Set<String> unknown = new TreeSet<>(tags.wanted());
    unknown.addAll(tags.unwanted());
    Set<String> known = new TreeSet<>(SPECIAL);
    Set<Path> included = new HashSet<>();
    for (Playbook playbook : unknown.isEmpty() ? List.<Playbook>of() : playbooks) {
      for (Task task : playbook.plays().stream().flatMap(PlaybookListing::tasks).toList()) {
        if (task.include().isPresent()
            && !task.has(ModuleTrait.INCLUDES_VARS)
            && tags.selects(task)) {
          included.add(Path.of(playbook.file()).toAbsolutePath().resolveSibling(""));
          task.location().role().ifPresent(role -> included.add(Path.of(role.folder())));
        }
        known.addAll(task.inherited().tags());
        task.inherited().includeTags().forEach(known::addAll);
      }
    }
    if (!known.containsAll(unknown)) {
      included.forEach(folder -> addWritten(folder, known));
    }
    unknown.removeAll(known);
    List<Diagnostic> found = new ArrayList<>();
    for (String tag : unknown) {
      boolean skips = tags.unwanted().contains(tag);
      boolean isStrict = skips || options.project().language() != Language.JINJA2;
      Set<String> given = new TreeSet<>(skips ? tags.unwanted() : tags.wanted());
      Optional<String> meant =
          Misspelling.of(tag, known, skips).filter(name -> isStrict && !given.contains(name));
      String detail =
          "The tag \"%s\" %s no task. --list-tags prints the tags of the playbooks."
              .formatted(tag, skips ? "skips" : "selects");
      if (meant.isPresent()) {
        given.remove(tag);
        given.add(meant.get());
        throw new BadInputException(
            "Unknown tag",
            "%s Write:\n    --%s %s"
                .formatted(detail, skips ? "skip-tags" : "tags", String.join(",", given)));
      }
      if (included.isEmpty()) {
        Diagnostic error =
            Diagnostic.error("Unknown tag", detail + DidYouMean.suggestion(tag, known));
        if (isStrict && !skips && Collections.disjoint(given, known)) {
          throw new BadInputException(error);
        }
        found.add(error.asWarning());
      }
    }
    return found;
  }

  /** Adds the words after {@code tags:} in a directory's files, which the run may include. */
  private static void addWritten(Path folder, Set<String> known) {
    Pattern list = Pattern.compile("\\btags:(\\s*\\[[^]]*]|.*(?:\\n *- [^:\\n]*+(?!:))*+)");
    try (Stream<Path> files = Files.walk(folder, 6)) {
      for (Path file : files.filter(each -> each.toString().matches(".*\\.ya?ml")).toList()) {
        list.matcher(Files.isRegularFile(file) ? InputFile.text(file) : "")
            .results()
            .forEach(each -> Collections.addAll(known, each.group(1).split("[\\s,'\"\\[\\]{}]+")));
      }
    } catch (IOException | UncheckedIOException _) {
      // The include reports a file that it cannot read.
    }
  }
}
