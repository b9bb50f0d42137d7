package dev.plumb.tool.adopt;

import dev.plumb.process.ExitStatus;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What an adoption has decided, and its edits. */
public final class AdoptionReport {

  private static final int MAX_HOSTS = 100;

  final List<Verdict> verdicts = new ArrayList<>();
  final List<String> notes = new ArrayList<>();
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
          .ifPresent(
              copies ->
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
        lines.add("refused      " + thing);
        each.detail().lines().forEach(line -> lines.add("    " + line));
      }
    }
    endParagraph(lines);
    notes.stream().distinct().map(note -> note.replace("\n", "\\n")).forEach(lines::add);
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
    long refused = verdicts.size() - adopted;
    lines.add(
        verdicts.isEmpty()
            ? host + " has no drift to adopt."
            : "%s %d of %d from %s.%s"
                .formatted(
                    writes ? "Adopted" : "Would adopt",
                    adopted,
                    verdicts.size(),
                    host,
                    writes && adopted > 0
                        ? " Review, commit and apply the edits."
                        : " Nothing was written."));
    lines.forEach(line -> out.accept(redaction.apply(line)));
    return refused > 0
        ? ExitStatus.REFUSED
        : adopted > 0 && !writes ? ExitStatus.DIFFERS : ExitStatus.DONE;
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
