package dev.plumb.builtin.file.line;

import dev.plumb.diagnostic.Language;
import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.LabelledModule;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.ValidationCommand;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.host.text.TextEncoding;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.ManagedPart;
import dev.plumb.module.Presence;
import dev.plumb.module.internal.KnownEdits;
import dev.plumb.module.internal.ReadsSomeLines;
import dev.plumb.value.Canonical;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What module {@code lineinfile} is asked for. */
record LineInFileSpec(
    @Arg(
            doc = "The file to edit.",
            example = "/etc/default/etcd",
            aliases = {"dest", "destfile", "name"})
        RemotePath path,
    @Arg(
            doc =
                "The line, without its end. Needed for state present. The task replaces its former line; where it cannot, an edit is reported.",
            example = "ETCD_ENABLE_V2=true",
            aliases = "value")
        Optional<String> line,
    @Arg(
            doc =
                "A regular expression, as Python reads it. For state"
                    + " present the last line that it finds is replaced; for state absent every"
                    + " line that it finds is removed. If the line would then be there twice, an edit is reported.",
            example = "'^ETCD_ENABLE_V2='",
            aliases = "regex")
        Optional<LinePattern> regexp,
    @Arg(
            doc =
                "A string in place of regexp, found as it is. If the line would then be there twice, an edit is reported.",
            example = "ETCD_ENABLE_V2=")
        Optional<String> searchString,
    @Arg(doc = "Whether the line must exist.", example = "absent", defaultValue = "present")
        Presence state,
    @Arg(
            doc =
                "A new line goes after the last line that this expression finds, or to the end of"
                    + " the file: EOF."
                    + " An edit moves the line; with a saved plan or in Ansible content, the edit is reported.",
            example = "'^# etcd'")
        Optional<LinePattern> insertafter,
    @Arg(
            doc =
                "A new line goes before the last line that this expression finds, or to the"
                    + " beginning of the file: BOF."
                    + " An edit moves the line; with a saved plan or in Ansible content, the edit is reported.",
            example = "BOF")
        Optional<LinePattern> insertbefore,
    @Arg(
            doc =
                "Whether \\1 and \\g<name> in the line stand for groups of regexp. Nothing is"
                    + " inserted when regexp finds no line.")
        boolean backrefs,
    @Arg(
            doc =
                "Whether the first line found counts, and not the last. A line that is there does not move; an edit is reported.")
        boolean firstmatch,
    @Arg(doc = "Whether to create a missing file and its directory.") boolean create,
    @Arg(
            doc = "The encoding of the file. Default: utf-8, or UTF-16 after its byte order mark.",
            example = "iso-8859-1")
        Optional<TextEncoding> encoding,
    Permissions access,
    WriteOptions write,
    ValidationCommand.Option validation,
    FileLabels labels,
    @Canonical.Omitted Language language,
    @Canonical.Omitted KnownEdits edits)
    implements ReadsSomeLines, LabelledModule.Labelled, ManagedPart.Source, KnownEdits.Follower {

  LineInFileSpec {
    // An empty one, as from a default, would find each line and replace the last.
    if (state == Presence.PRESENT && !AnsibleRule.MISTAKES_ARE_OBEYED.appliesTo(language)) {
      regexp = regexp.filter(pattern -> !pattern.text().isEmpty());
      searchString = searchString.filter(text -> !text.isEmpty());
    }
    if (state == Presence.PRESENT && line.isEmpty()) {
      throw new IllegalArgumentException("needs \"line\" for state present");
    }
    if (line.isEmpty() && regexp.isEmpty() && searchString.isEmpty()) {
      throw new IllegalArgumentException("needs \"line\", \"regexp\" or \"search_string\"");
    }
    if (regexp.isPresent() && searchString.isPresent()) {
      throw new IllegalArgumentException("takes only one of \"regexp\" and \"search_string\"");
    }
    if (insertafter.isPresent() && insertbefore.isPresent()) {
      throw new IllegalArgumentException("takes only one of \"insertafter\" and \"insertbefore\"");
    }
    if (backrefs && regexp.isEmpty()) {
      throw new IllegalArgumentException("needs \"regexp\" when backrefs is true");
    }
    line = line.map(LineEdit::withoutEnding);
  }

  @Override
  public Set<String> followedArguments() {
    return Set.of("insertafter", "insertbefore", "firstmatch");
  }

  @Override
  public Optional<String> ownLine() {
    return line.filter(_ -> state == Presence.PRESENT && !backrefs);
  }

  /** Returns whether the line must go to its place even if the file has it. */
  boolean moves() {
    return !edits.arguments().isEmpty();
  }

  boolean matches(String text) {
    return regexp.isPresent()
        ? regexp.get().matches(text)
        : searchString.filter(text::contains).isPresent();
  }

  @Override
  public List<ManagedPart> managed() {
    List<ManagedPart> parts = new ArrayList<>();
    line.ifPresent(text -> parts.add(ManagedPart.inFile(path, "line", text + "\n")));
    regexp
        .map(LinePattern::text)
        .or(() -> searchString)
        .ifPresent(text -> parts.add(ManagedPart.inFile(path, "match", text + "\n").inexact()));
    return parts;
  }

  @Override
  public boolean mayNotice(String line) {
    // The line is read as UTF-8, without regard to a byte order mark.
    return encoding.isPresent()
        || line.contains("\0")
        || line.startsWith("\uFEFF")
        || new LineEdit(this).mayNotice(line);
  }
}
