package dev.plumb.tool.adopt;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.engine.session.HostText;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.module.internal.PlacesContents.Placed;
import dev.plumb.project.playbook.Task;
import dev.plumb.tool.adopt.CheckedHost.Call;
import dev.plumb.tool.adopt.CheckedHost.Trial;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.Sha256;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Edits the sources of a file that differs on the host, once the edit is proved. */
final class DriftedFile {

  private static final int MAX_TEMPLATE_BYTES = 1 << 20;
  private static final String DIGEST = "sha256:";

  private final CheckedHost host;
  private final SourceUsers users;
  private final WorkingTree tree;
  private final Secrets secrets;
  private final Call call;
  private final Change change;
  private final FileText file;
  private final Task task;

  DriftedFile(SourceUsers users, WorkingTree tree, Secrets secrets, Call call, Change change) {
    this.host = users.host();
    this.users = users;
    this.tree = tree;
    this.secrets = secrets;
    this.call = call;
    this.change = change;
    this.file = change.file().orElseThrow();
    this.task = call.call().instance().task();
  }

  /** Returns whether a change has found a content on the host. */
  static boolean hasFound(Change change, Sha256 content) {
    return change.before().startsWith(DIGEST)
        && (DIGEST + content.hex()).startsWith(change.before());
  }

  /**
   * Returns the files that give the host's content once they are edited; none if it has no source.
   */
  List<Path> adopt(Selection selection, MissingThings missing) {
    Optional<Path> copied =
        own(CheckedHost.placed(call.call().spec()))
            .flatMap(Placed::source)
            .map(WorkingTree::locate);
    List<Path> sources = copied.map(List::of).orElseGet(this::templates);
    if (sources.isEmpty()) {
      return sources;
    }
    refuseUnsuitable(sources.getFirst());
    if (copied.isPresent() && users.isCode(copied.get())) {
      throw new NotAdoptableException(
          "The project also reads its source as a template, variables or tasks, where the host's text would become code. Edit %s."
              .formatted(tree.shown(copied.get())));
    }
    HostText found =
        HostFile.read(
            host, call.call().runAs(), file.path().value(), selection.has(file.path().value()));
    if (!change.before().equals(Change.UNKNOWN) && !hasFound(change, found.bytes().sha256())) {
      throw new NotAdoptableException("It has changed since the check. Try again.");
    }
    Map<Path, Bytes> edits =
        copied.isPresent()
            ? Map.of(sources.getFirst(), found.bytes())
            : patch(found.bytes(), sources.getFirst());
    Map<Path, Bytes> stored = new HashMap<>();
    Map<Path, Bytes> all = tree.replacements();
    edits.forEach((path, content) -> {
      stored.put(path, tree.replaceable(path));
      Bytes earlier = all.put(WorkingTree.real(path), content);
      if (copied.isPresent() && earlier != null && !earlier.equals(content)) {
        throw new NotAdoptableException(
            "Another file with the source %s has other changes.".formatted(tree.shown(path)));
      }
    });
    String advice = "Put that into a vault, and edit " + tree.shown(sources.getFirst()) + ".";
    edits.forEach((path, content) ->
        secrets.refuse(
            file.path().value(),
            path.toString(),
            stored.getOrDefault(path, Bytes.EMPTY),
            content,
            found.isPrivate(),
            advice));
    if (copied.isEmpty() && file.after() instanceof Content.Inline(Bytes rendered)) {
      secrets.refuse(file.path().value(), "", rendered, withOpeners(found.bytes()), false, advice);
    }
    if (found.isPrivate()) {
      edits.values().forEach(tree::keepPrivate);
    }
    users.prove(all, call, change, found.bytes().sha256(), tree);
    edits.forEach(
        (path, content) -> tree.replace(path, stored.getOrDefault(path, Bytes.EMPTY), content));
    String name = file.path().value();
    missing.examine(name, Prerequisite.ofFile(name, found.bytes().utf8()), call.call().runAs());
    return edits.isEmpty() ? List.of(sources.getFirst()) : List.copyOf(edits.keySet());
  }

  /** Returns this file among those of its task. */
  private Optional<Placed> own(List<Placed> all) {
    return all.size() == 1 && all.getFirst().entry().isEmpty()
        ? Optional.of(all.getFirst())
        : all.stream().filter(each -> each.isWrittenBy(change)).findFirst();
  }

  /** Returns the templates that the task reads, that of this file first; none if it is copied. */
  private List<Path> templates() {
    List<Path> all = new ArrayList<>(users.original(call).read().keySet());
    Optional<Path> inTree =
        CheckedHost.templateInTree(call.call().spec(), change)
            .flatMap(named ->
                all.stream()
                    .filter(each -> WorkingTree.real(each).equals(WorkingTree.real(named)))
                    .findFirst());
    inTree.ifPresent(main -> {
      all.remove(main);
      all.addFirst(main);
    });
    boolean isWhole =
        own(CheckedHost.placed(call.call().spec()))
            .filter(each -> each.entry().isEmpty() && each.source().isEmpty())
            .isPresent();
    return inTree.isPresent() || isWhole ? all : List.of();
  }

  /**
   * Returns whether the file is rendered, and the host has all that its templates have gained or
   * lost since a commit. An adoption then reverts none of their edits.
   */
  boolean hasEditsSince(String commit) {
    Trial now = users.original(call);
    if (templates().isEmpty()) {
      return false;
    }
    if (tree.areAsIn(commit, now.read().keySet())) {
      return true;
    }
    Map<Path, String> former = new HashMap<>();
    for (Path template : now.read().keySet()) {
      tree.textIn(commit, template).ifPresent(text -> former.put(WorkingTree.real(template), text));
    }
    Optional<Map<String, Long>> before = text(host.again(call, former)).map(DriftedFile::counts);
    Optional<Map<String, Long>> after = text(now).map(DriftedFile::counts);
    if (before.isEmpty() || after.isEmpty() || before.equals(after)) {
      return false;
    }
    Map<String, Long> found;
    try {
      // Nothing of a private file is shown or kept here.
      found =
          counts(
              HostFile.read(host, call.call().runAs(), file.path().value(), true).bytes().text());
    } catch (NotAdoptableException _) {
      return false;
    }
    return Stream.concat(before.get().keySet().stream(), after.get().keySet().stream())
        .allMatch(line -> {
          long wanted = after.get().getOrDefault(line, 0L);
          long gained = wanted - before.get().getOrDefault(line, 0L);
          return gained * (found.getOrDefault(line, 0L) - wanted) >= 0;
        });
  }

  private static Map<String, Long> counts(String text) {
    return text.lines().collect(Collectors.groupingBy(line -> line, Collectors.counting()));
  }

  /** Returns a text without the lines that need no escape. An escape could divide a secret. */
  private Bytes withOpeners(Bytes text) {
    TemplateSyntax syntax = TemplateSyntax.of(task.isAnsible(), task.args());
    List<String> openers =
        users.original(call).read().values().stream()
            .flatMap(template -> syntax.withHeader(template).openers().stream())
            .distinct()
            .toList();
    return Bytes.utf8(
        text.utf8()
            .lines()
            .map(line -> openers.stream().anyMatch(line::contains) ? line : "")
            .collect(Collectors.joining("\n")));
  }

  private void refuseUnsuitable(Path source) {
    String place = tree.shown(task.location().place());
    if (call.call().noLog()) {
      throw new NotAdoptableException(
          "Its task at %s has no_log. Edit %s.".formatted(place, tree.shown(source)));
    }
    if (!change.before().startsWith(DIGEST) && !change.before().equals(Change.UNKNOWN)) {
      throw new NotAdoptableException(
          "On the host it is %s. Edit the task at %s."
              .formatted(change.before().equals(ChangeWords.ABSENT) ? "absent" : "a link", place));
    }
    for (Call other : host.calls()) {
      if (!other.call().declaration().equals(call.call().declaration())
          && other.uses(use -> use.path().equals(file.path()) && !use.tree() && writes(use))) {
        throw new NotAdoptableException(
            "The task at %s writes it too. Edit that one, or %s."
                .formatted(
                    tree.shown(other.call().instance().task().location().place()),
                    tree.shown(source)));
      }
    }
  }

  private static boolean writes(PathUse use) {
    return use.access() == PathUse.Access.WRITES || use.access() == PathUse.Access.EDITS;
  }

  /** Returns the templates that give a content, beyond the edits for earlier files. */
  private Map<Path, Bytes> patch(Bytes found, Path main) {
    String name = tree.shown(main);
    if (!own(users.original(call).placed())
        .map(Placed::content)
        .equals(Optional.of(file.after()))) {
      throw new NotAdoptableException(
          "Its template gives another text each time. Edit " + name + ".");
    }
    Map<Path, String> earlier = SourceUsers.texts(tree.replacements());
    Trial now = host.again(call, earlier);
    String rendered = text(now).orElse("");
    if (Bytes.utf8(rendered).equals(found)) {
      return Map.of();
    }
    if (found.size() > MAX_TEMPLATE_BYTES
        || rendered.length() > MAX_TEMPLATE_BYTES
        || found.text().indexOf(0) >= 0) {
      throw new NotAdoptableException("It is no text, or larger than 1 MiB. Edit " + name + ".");
    }
    boolean hasCrlf = TemplateText.hasCrlf(rendered);
    if (hasCrlf != TemplateText.hasCrlf(found.text())
        && rendered.contains("\n")
        && found.text().contains("\n")) {
      throw new NotAdoptableException(
          "It has other line endings than its template gives. Edit " + name + ".");
    }
    Function<String, String> plain = text -> hasCrlf ? text.replace("\r\n", "\n") : text;
    TemplateSyntax syntax = TemplateSyntax.of(task.isAnsible(), task.args());
    List<TemplateText> files = new ArrayList<>();
    now.read().forEach((path, text) -> files.add(new TemplateText(path, text, syntax)));
    files.sort(Comparator.comparing(each -> !each.path.equals(main)));
    // What a template reads as data is a value.
    files.removeIf(each ->
        !each.path.equals(main) && each.path.toString().matches("(?s).*\\.(ya?ml|json|ini|csv)"));
    // Only for the template of the task itself is it known which delimiters hold.
    if (Stream.concat(Stream.of(task.args().toString()), now.read().values().stream())
        .anyMatch(TemplateSyntax::mayChangeOpeners)) {
      if (!task.has(ModuleTrait.RENDERS_TEMPLATE)) {
        throw notLiteral(name);
      }
      files.removeIf(each -> !each.path.equals(main));
    }
    Function<Map<TemplateText, String>, Optional<String>> render =
        texts -> {
          Map<Path, String> drafts = new HashMap<>(earlier);
          texts.forEach(
              (each, text) -> drafts.put(WorkingTree.real(each.path), each.asStored(text)));
          return text(host.again(call, drafts)).map(plain);
        };
    SourceMap map =
        SourceMap.of(files, plain.apply(rendered), render)
            // A filter may get what it includes.
            .or(() -> SourceMap.of(files.subList(0, 1), plain.apply(rendered), render))
            .filter(_ -> files.stream().allMatch(each -> each.syntax.isCovered()))
            .orElseThrow(() -> notLiteral(name));
    Map<Path, Bytes> edits = new LinkedHashMap<>();
    new TemplatePatch(
            map,
            files.getFirst(),
            render,
            new VariablePlaces(host, call, tree),
            secrets.redaction()::hasSecret)
        .toward(plain.apply(found.text()))
        .forEach((each, text) -> edits.put(each.path, encoded(each, text)));
    return edits;
  }

  private static NotAdoptableException notLiteral(String template) {
    return new NotAdoptableException(
        "plumb cannot tell which of its text is literal. Edit " + template + ".");
  }

  private Bytes encoded(TemplateText template, String text) {
    Bytes stored = tree.replaceable(template.path);
    Bytes bytes = Bytes.utf8(template.asStored(text));
    if (!bytes.isUtf8()
        || !stored.isUtf8()
        || stored.utf8().startsWith("\uFEFF")
        || text.startsWith("\uFEFF")) {
      throw new NotAdoptableException(
          "It or its template is not in plain UTF-8. Edit " + tree.shown(template.path) + ".");
    }
    return bytes;
  }

  private Optional<String> text(Trial trial) {
    return own(trial.placed()).map(Placed::content).orElse(null)
            instanceof Content.Inline(Bytes bytes)
        ? Optional.of(bytes.text())
        : Optional.empty();
  }
}
