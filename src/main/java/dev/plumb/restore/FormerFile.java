package dev.plumb.restore;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.PathUse;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A path that a run has changed.
 *
 * @param after empty if the run ended before it could note that
 * @param written digests of the contents that the run has sent, in case it ended so
 * @param emptied the names in a directory that the undo removes first
 * @param showsText whether the plan has the lines of the file
 * @param keptAt where the undo moves the run's version, if that may be an only copy
 */
public record FormerFile(
    String path,
    FileState before,
    Optional<FileState> after,
    Set<String> written,
    Set<String> emptied,
    boolean showsText,
    Optional<String> keptAt)
    implements Restoration {
  private static final ShellScript STATE = ShellScript.of(FormerFile.class, "file-state.sh");
  private static final ShellScript RESTORE = ShellScript.of(FormerFile.class, "restore-file.sh");
  private static final int MAX_TEXT = 256 * 1024;

  /** A saved file can have any size. */
  private static final Duration TIME_FOR_DIGEST = Duration.ofMinutes(30);

  public FormerFile keepingAt(String place) {
    return after.filter(before::hasContentOf).isPresent()
        ? this
        : new FormerFile(path, before, after, written, emptied, showsText, Optional.of(place));
  }

  /** Returns whether the run has put a file in place of something else. */
  public boolean isReplaced() {
    return before.mode() != 0 && after.orElse(before).isFile();
  }

  @Override
  public String describe() {
    return path;
  }

  @Override
  public Probe<Outlook> probe(ModuleRegistry modules) {
    boolean hasContent = !before.isFile() || !before.content().isEmpty();
    boolean hasExtended = !(before.extended() + after.orElse(before).extended()).isEmpty();
    Command question =
        STATE
            .command(path, hasContent ? "content" : "", hasExtended ? "attributes" : "")
            .withTimeout(TIME_FOR_DIGEST);
    Probe<FileState> state =
        Probe.of(
            question,
            answer ->
                answer.succeeded()
                    ? Reading.of(parse(answer.stdout().text()))
                    : Probe.unreadable(question, answer));
    boolean mayRemoveDirectory =
        !before.isDirectory() && after.map(FileState::isDirectory).orElse(true);
    return Probe.combine(
        state,
        mayRemoveDirectory ? PathThings.children(path) : Probe.constant(List.<String>of()),
        text(),
        (now, children, text) ->
            new Outlook(plan(now, children, text), scope(RemotePath.of(path))));
  }

  private static FileState parse(String lines) {
    FileState state = FileState.MISSING;
    for (String line : lines.lines().toList()) {
      state = state.with(line);
    }
    return state;
  }

  private Probe<Optional<FileText>> text() {
    return !showsText
        ? Probe.constant(Optional.empty())
        : text(path)
            .and(
                text(before.copy()),
                (now, former) ->
                    Math.max(now.size(), former.size()) >= MAX_TEXT
                            || !now.isUtf8()
                            || !former.isUtf8()
                        ? Optional.empty()
                        : Optional.of(
                            new FileText(
                                RemotePath.of(path),
                                Optional.of(new Content.Inline(now)),
                                new Content.Inline(former))));
  }

  private static Probe<Bytes> text(String file) {
    return Probe.of(
        Command.shell(
            "# text of\n[ -L \"$1\" ] || [ ! -f \"$1\" ] || head -c \"$2\" -- \"$1\"",
            file,
            Integer.toString(MAX_TEXT)),
        answer -> Reading.of(answer.stdout()));
  }

  private Plan<?> plan(FileState now, List<String> children, Optional<FileText> text) {
    if (now.matches(before)) {
      return Plan.inSync();
    }
    if (!isAsLeft(now)) {
      return Restoration.changedSince(path);
    }
    List<String> foreign =
        children.stream().filter(name -> !emptied.contains(name)).limit(3).toList();
    if (!foreign.isEmpty() && before.mode() == 0) {
      return new Plan.Refused<>(
          Diagnostic.warning(
              "Directory stays",
              Place.NONE,
              "The run created %s, but not all that is in it: %s. Remove it by hand if you do not need it."
                  .formatted(path, String.join(", ", foreign))));
    }
    if (!foreign.isEmpty()) {
      return Plan.refused(
          "Directory has other content",
          "The run created %s, but not all that is in it: %s. Move that away, or leave the directory with --partial."
              .formatted(path, String.join(", ", foreign)));
    }
    List<Change> changes = new ArrayList<>();
    Change.addDifference(changes, "state", now.type(), before.type());
    boolean isSameType = changes.isEmpty();
    if (isSameType && !FileState.agree(now.content(), before.content())) {
      changes.add(
          now.isFile()
              ? Change.of("content", "of the run", "as before")
                  .describedAs("content", "as the run left it", "as it was before")
              : Change.of("target", now.content(), before.content()));
    }
    boolean replaces = !changes.isEmpty();
    if (replaces) {
      text.ifPresent(lines -> changes.set(0, changes.getFirst().withFileText(lines)));
    }
    if (isSameType) {
      Change.addDifference(changes, "mode", now.permissions(), before.permissions());
      Change.addDifference(changes, "owner", now.owner(), before.owner());
      if (!FileState.agree(now.extended(), before.extended())) {
        changes.add(
            Change.of("attributes", "of the run", "as before")
                .describedAs("attributes", "as the run left them", "as they were before"));
      }
    }
    return Plan.of(Change.withSteps(changes, List.of(step(now, replaces))), before);
  }

  /** An interrupted undo may have restored a part, or removed an entry of another type. */
  private boolean isAsLeft(FileState now) {
    if (after.isEmpty()) {
      return !now.isFile()
          || written.contains(now.content())
          || (before.isFile() && FileState.agree(now.content(), before.content()));
    }
    FileState left = after.get();
    if (!now.type().equals(left.type())) {
      return (now.mode() == 0 && before.isDirectory() != left.isDirectory())
          || (!before.flags().isEmpty()
              && now.mode() == before.mode()
              && now.content().equals(before.content()));
    }
    boolean hasFormerContent =
        now.type().equals(before.type()) && FileState.agree(now.content(), before.content());
    return (now.mode() == left.mode() || now.mode() == before.mode())
        && (now.owner().equals(left.owner()) || now.owner().equals(before.owner()))
        && (hasFormerContent || now.content().equals(left.content()))
        && (left.extended().isEmpty()
            || now.acl().equals(left.acl())
            || now.acl().equals(before.acl()));
  }

  private Step step(FileState now, boolean replaces) {
    boolean adjusts = !replaces && !before.isPrivileged() && (now.isFile() || now.isDirectory());
    return step(
        path,
        before.mode() == 0 ? "remove" : adjusts ? "adjust" : before.type(),
        Map.ofEntries(
            Map.entry("FOUND", now.isFile() ? now.content() : ""),
            Map.entry("KEEP", keptAt.filter(_ -> replaces && now.isFile()).orElse("")),
            Map.entry("CLEAR", now.flags()),
            Map.entry("CONTENT", before.content()),
            Map.entry("COPY", before.copy()),
            Map.entry("OWNER", before.owner()),
            Map.entry("MODE", "%04o".formatted(before.permissions().bits())),
            Map.entry("EXTENDED", before.extended()),
            Map.entry("ACL", before.acl()),
            Map.entry("LABEL", before.label()),
            Map.entry("FLAGS", before.flags())));
  }

  static Step step(String path, String action, Map<String, String> state) {
    return new Step.Run(
        RESTORE
            .command(path, action)
            .withEnvironment(Map.of("CLEAR", "", "FLAGS", "", "KEEP", ""))
            .withEnvironment(state));
  }

  /** The entry itself: neither what a link leads to, nor what a directory contains. */
  static UndoScope scope(RemotePath path) {
    return UndoScope.of(Footprint.NONE.with(PathUse.of(PathUse.Access.LINK, path)));
  }
}
