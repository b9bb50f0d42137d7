package dev.plumb.tool.adopt;

import dev.plumb.process.ExitStatus;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an adoption has decided, and its edits. */
public final class AdoptionReport {

  private static final int MAX_HOSTS = 100;

  final List<Verdict> verdicts = new ArrayList<>();
  final List<String> notes = new ArrayList<>();

  /** A sentence for each task that may hide a hot fix. */
  final Set<String> uncompared = new LinkedHashSet<>();

  final Set<HostName> changedHosts = new TreeSet<>();
  final Set<HostName> possibleHosts = new TreeSet<>();
  final Set<HostName> importingHosts = new TreeSet<>();

  private final HostName host;
  private final WorkingTree tree;
  private final Secrets secrets;
  private final List<String> importing = new ArrayList<>();

  AdoptionReport(HostName host, WorkingTree tree, Secrets secrets) {
    this.host = host;
    this.tree = tree;
    this.secrets = secrets;
  }

  Set<String> things() {
    return verdicts.stream().map(Verdict::thing).collect(Collectors.toSet());
  }

  Set<String> adopted() {
    return verdicts.stream()
        .filter(Verdict::isAdopted)
        .map(Verdict::thing)
        .collect(Collectors.toSet());
  }

  /** Returns whether nothing is refused, left or uncompared. */
  boolean isComplete() {
    return uncompared.isEmpty()
        && verdicts.stream()
            .allMatch(each -> each.isAdopted() || each.kind() == Verdict.Kind.MISSING);
  }

  void imports(Path playbook, Path added) {
    importing.add("Add this line at the end of " + tree.shown(playbook) + ":");
    importing.add(tree.indentationOfList(playbook) + "- import_playbook: " + added.getFileName());
  }

  /**
   * Writes the edits, prints them, and returns the exit status.
   *
   * @param writes false to print only
   */
  public ExitStatus carryOut(boolean writes, Consumer<String> out) {
    Redaction redaction = secrets.redaction();
    if (writes) {
      tree.write()
          .ifPresent(copies ->
              notes.add(
                  "The project is no git repository, so " + copies + " has the former files."));
    }
    List<String> lines = new ArrayList<>(tree.diff(secrets));
    endParagraph(lines);
    for (Verdict each : verdicts) {
      String thing = redaction.filter(each.thing()).replace("\n", "\\n");
      if (each.isAdopted()) {
        lines.add((writes ? "adopted      " : "would adopt  ") + thing + " -> " + each.detail());
      } else {
        lines.add("%-13s%s".formatted(each.kind().name().toLowerCase(Locale.ROOT), thing));
        each.detail().lines().forEach(line -> lines.add("    " + line));
      }
    }
    endParagraph(lines);
    Stream.of(uncompared, notes, tree.lossesInGit())
        .flatMap(Collection::stream)
        .distinct()
        .map(note -> note.replace("\n", "\\n"))
        .forEach(lines::add);
    addHosts("The edited files would also change %s.", changedHosts, lines);
    addHosts(
        "Depending on their facts and results, the edited files may also change %s.",
        possibleHosts, lines);
    addHosts(
        "The new tasks would also run on %s. To prevent that, edit their \"hosts\".",
        importingHosts, lines);
    lines.addAll(importing);
    endParagraph(lines);
    long adopted = verdicts.stream().filter(Verdict::isAdopted).count();
    lines.add(summary(writes, adopted));
    lines.forEach(line -> out.accept(redaction.apply(line)));
    return verdicts.stream().anyMatch(each -> each.kind() == Verdict.Kind.REFUSED)
        ? ExitStatus.REFUSED
        : adopted > 0 && !writes ? ExitStatus.DIFFERS : ExitStatus.DONE;
  }

  private String summary(boolean writes, long adopted) {
    String rest =
        uncompared.isEmpty()
            ? ""
            : uncompared.size() == 1
                ? "; 1 task was not compared"
                : "; %d tasks were not compared".formatted(uncompared.size());
    if (verdicts.isEmpty()) {
      return host + " has no drift to adopt" + rest + ".";
    }
    String advice =
        !writes || adopted == 0
            ? "Nothing was written."
            : isComplete()
                ? "Review, commit and apply the edits."
                : "Review and commit the edits. An apply may overwrite the rest.";
    return "%s %d of %d from %s%s. %s"
        .formatted(
            writes ? "Adopted" : "Would adopt", adopted, verdicts.size(), host, rest, advice);
  }

  private static void endParagraph(List<String> lines) {
    if (!lines.isEmpty() && !lines.getLast().isEmpty()) {
      lines.add("");
    }
  }

  private static void addHosts(String sentence, Collection<HostName> hosts, List<String> lines) {
    if (!hosts.isEmpty()) {
      lines.add(
          sentence.formatted(
              hosts.stream().limit(MAX_HOSTS).map(HostName::value).collect(Collectors.joining(", "))
                  + (hosts.size() > MAX_HOSTS
                      ? " and " + (hosts.size() - MAX_HOSTS) + " more"
                      : "")));
    }
  }
}
