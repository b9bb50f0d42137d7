package dev.plumb.builtin.file.line;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Language;
import dev.plumb.host.files.EditedFile;
import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.FileOptions;
import dev.plumb.host.files.LabelledModule;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TextFile;
import dev.plumb.host.files.TextFileModule;
import dev.plumb.host.files.ValidationCommand;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.host.text.TextEncoding;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.ManagedPart;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.KnownEdits;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Reversible;
import dev.plumb.restore.Thing;
import dev.plumb.restore.Words;
import dev.plumb.state.Probe;
import dev.plumb.value.Canonical;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;

/** Manages a block of lines between two markers in a text file. */
public final class BlockInFileModule
    implements TextFileModule<BlockInFileModule.Spec>,
        Reversible<BlockInFileModule.Spec, EditedFile>,
        Restorer,
        Creation.Source<BlockInFileModule.Spec, EditedFile> {

  record Spec(
      @Arg(
              doc = "The file to edit.",
              example = "/etc/hosts",
              aliases = {"dest", "destfile", "name"})
          RemotePath path,
      @Arg(
              doc = "The lines between the markers. Without lines, the markers are removed, too.",
              example = "192.0.2.10 db",
              aliases = "content")
          Optional<String> block,
      @Arg(doc = "Whether the block must exist.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(
              doc =
                  "The line before and after the block. {mark} stands for marker_begin and"
                      + " marker_end. Each block of a file needs its own.",
              example = "'# {mark} databases'",
              defaultValue = "# {mark} ANSIBLE MANAGED BLOCK")
          String marker,
      @Arg(doc = "The text for {mark} before the block.", example = "START", defaultValue = "BEGIN")
          String markerBegin,
      @Arg(doc = "The text for {mark} after the block.", example = "STOP", defaultValue = "END")
          String markerEnd,
      @Arg(
              doc =
                  "A new block goes after the last line that this expression finds, or to the end"
                      + " of the file: EOF. With (?m), it may match several lines."
                      + " An edit moves the block; with a saved plan or in Ansible content, the edit is reported.",
              example = "'^127'")
          Optional<LinePattern> insertafter,
      @Arg(
              doc =
                  "A new block goes before the last line that this expression finds, or to the"
                      + " beginning of the file: BOF."
                      + " An edit moves the block; with a saved plan or in Ansible content, the edit is reported.",
              example = "BOF")
          Optional<LinePattern> insertbefore,
      @Arg(doc = "Whether to create a missing file and its directory.") boolean create,
      @Arg(doc = "Whether an empty line precedes the block, unless it begins the file.")
          boolean prependNewline,
      @Arg(doc = "Whether an empty line follows the block, unless it ends the file.")
          boolean appendNewline,
      @Arg(
              doc =
                  "The encoding of the file. Default: utf-8, or UTF-16 after its byte order mark.",
              example = "iso-8859-1")
          Optional<TextEncoding> encoding,
      Permissions access,
      WriteOptions write,
      ValidationCommand.Option validation,
      FileLabels labels,
      @Canonical.Omitted Language language,
      @Canonical.Omitted KnownEdits edits)
      implements LabelledModule.Labelled, ManagedPart.Source, KnownEdits.Follower {

    Spec {
      // Empty lines around a marker could not be told from those of the file.
      marker = marker.replaceAll("\\A\\s*\\n|\\n\\s*\\z", "");
      if (marker.contains("\n")) {
        throw new IllegalArgumentException("must have a \"marker\" of one line");
      }
      if (insertafter.isPresent() && insertbefore.isPresent()) {
        throw new IllegalArgumentException(
            "takes only one of \"insertafter\" and \"insertbefore\"");
      }
    }

    @Override
    public Set<String> followedArguments() {
      return Set.of("insertafter", "insertbefore");
    }

    /** Returns whether the block must go to its place even if the file has it. */
    boolean moves() {
      return !edits.arguments().isEmpty();
    }

    @Override
    public List<ManagedPart> managed() {
      return List.of(ManagedPart.inFile(path, "block", marker.replace("{mark}", markerBegin)));
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "blockinfile", Spec.class, "Manages a block of lines between two markers in a text file.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public FileOptions options(Spec spec) {
    return new FileOptions(
        spec.path(),
        spec.access(),
        spec.write(),
        spec.validation().validate(),
        spec.create(),
        true);
  }

  @Override
  public Optional<TextEncoding> encoding(Spec spec) {
    return spec.encoding();
  }

  @Override
  public boolean acceptsMissingFile(Spec spec) {
    return spec.state() == Presence.ABSENT;
  }

  @Override
  public String edit(Spec spec, String text) {
    List<String> lines = new ArrayList<>(LineEdit.split(text));
    String end = lines.isEmpty() || !lines.getFirst().endsWith("\r\n") ? "\n" : "\r\n";
    String begin = spec.marker().replace("{mark}", spec.markerBegin());
    String close = spec.marker().replace("{mark}", spec.markerEnd());
    String block = spec.block().orElse("");
    List<String> whole = new ArrayList<>(List.of(begin));
    whole.addAll(LineEdit.split(block));
    whole.add(close);
    // Equal markers identify nothing, so only the unchanged block is found again.
    int first = begin.equals(close) ? LineEdit.indexOf(lines, whole) : last(lines, begin::equals);
    int last = begin.equals(close) ? first + whole.size() - 1 : last(lines, close::equals);

    if (first >= 0 && last < 0 && !AnsibleRule.MISTAKES_ARE_OBEYED.appliesTo(spec.language())) {
      throw new BadInputException(
          "Block has no end",
          "%s has the line \"%s\" but not \"%s\", so the former lines of the block would stay. Add that line after them, or remove them with the first marker."
              .formatted(spec.path(), begin, close));
    }
    int at;
    if (first < 0 || last < 0) {
      at = place(spec, text, lines);
    } else {
      // Markers in the wrong order still enclose the old block.
      at = Math.min(first, last);
      lines.subList(at, Math.max(first, last) + 1).clear();
      if (spec.moves()) {
        at = place(spec, String.join("", lines), lines);
      }
    }
    if (spec.state() == Presence.PRESENT && !block.isEmpty()) {
      if (at > 0 && LineEdit.ending(lines.get(at - 1)).isEmpty()) {
        lines.set(at - 1, lines.get(at - 1) + end);
      }
      if (spec.prependNewline() && at > 0 && !lines.get(at - 1).equals(end)) {
        whole.addFirst("");
      }
      if (spec.appendNewline() && at < lines.size() && !lines.get(at).equals(end)) {
        whole.add("");
      }
      // A line of the block that ends in \r\n keeps this end.
      lines.addAll(
          at,
          whole.stream()
              .map(line -> line.endsWith("\r\n") ? line : LineEdit.withoutEnding(line) + end)
              .toList());
    }
    return String.join("", lines);
  }

  @Override
  public List<Creation> creations(Spec spec, EditedFile found) {
    if (spec.state() == Presence.ABSENT || spec.insertafter().or(spec::insertbefore).isEmpty()) {
      return List.of();
    }
    String begin = spec.marker().replace("{mark}", spec.markerBegin());
    List<String> lines = new ArrayList<>(LineEdit.split(text(spec, found.text())));
    int first = last(lines, begin::equals);
    int last = last(lines, spec.marker().replace("{mark}", spec.markerEnd())::equals);
    boolean exists = first >= 0 && last > first;
    if (exists) {
      lines.subList(first, last + 1).clear();
    }
    Creation.Found place =
        Creation.Found.sameIf(exists && place(spec, String.join("", lines), lines) == first);
    return List.of(
        Creation.of(
                "%s has the block already".formatted(spec.path()),
                exists && !spec.moves(),
                "To move the block, apply the task once with \"state: absent\".")
            .identifiedBy(begin)
            .with("insertafter", spec.insertafter(), place)
            .with("insertbefore", spec.insertbefore(), place));
  }

  @Override
  public String message(Spec spec, TextFile before, TextFile after) {
    return before.content().equals(after.content())
        ? ""
        : before instanceof TextFile.Missing
            ? "File created"
            : spec.state() == Presence.ABSENT || spec.block().orElse("").isEmpty()
                ? "Block removed"
                : "Block inserted";
  }

  private static int place(Spec spec, String text, List<String> lines) {
    Optional<LinePattern> pattern = spec.insertafter().or(spec::insertbefore);
    if (pattern.isEmpty() || pattern.get().text().equals("EOF")) {
      return lines.size();
    }
    if (pattern.get().text().equals("BOF")) {
      return 0;
    }
    if (pattern.get().spansLines()) {
      Matcher found = pattern.get().inText(text);
      if (!found.find()) {
        return lines.size();
      }
      int until = spec.insertafter().isPresent() ? found.end() : found.start();
      int before = (int) text.substring(0, until).chars().filter(c -> c == '\n').count();
      return Math.min(lines.size(), spec.insertafter().isPresent() ? before + 1 : before);
    }
    int found = last(lines, pattern.get()::matches);
    return found < 0 ? lines.size() : spec.insertafter().isPresent() ? found + 1 : found;
  }

  private static int last(List<String> lines, Predicate<String> wanted) {
    for (int i = lines.size() - 1; i >= 0; i--) {
      if (wanted.test(LineEdit.withoutEnding(lines.get(i)))) {
        return i;
      }
    }
    return -1;
  }

  @Override
  public List<Thing> things(Spec spec, EditedFile found) {
    String begin = spec.marker().replace("{mark}", spec.markerBegin());
    String close = spec.marker().replace("{mark}", spec.markerEnd());
    List<String> lines = text(spec, found.text()).lines().toList();
    int first = lines.lastIndexOf(begin);
    int last = lines.lastIndexOf(close);
    String value =
        first < 0 && last < 0
            ? Thing.ABSENT
            : first < 0 || last <= first
                ? Thing.UNKNOWN
                : String.join("\n", lines.subList(first, last + 1));
    return List.of(
        new Thing(
            name(),
            "block",
            begin,
            spec.path().value(),
            List.of(begin),
            value,
            Words.join(close, spec.encoding().orElse(TextEncoding.UTF_8).name())));
  }

  @Override
  public Probe<Restorer.Found> restore(Thing left, Thing desired) {
    List<String> detail = Words.split(left.detail());
    return ProbedCall.restoring(
        left,
        this,
        Value.object(
            "path",
            left.file(),
            "state",
            "absent",
            "marker",
            "{mark}",
            "marker_begin",
            left.address().getFirst(),
            "marker_end",
            detail.get(0),
            "encoding",
            detail.get(1)));
  }
}
