package dev.plumb.engine.task;

import dev.plumb.change.TextDiff;
import dev.plumb.engine.event.DiffNote;
import dev.plumb.engine.session.ShownFile;
import dev.plumb.module.internal.ShowsLines.Hints;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.value.Sha256;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes the masked lines that the reports of a run show of files. Thread-safe. */
final class DiffLines {

  /** A saved plan has the lines for each host, and its size is limited. */
  private static final long MAX_COPIED = 16 << 20;

  private final Redaction redaction;
  private final Map<Sha256, HostName> firstHosts = new HashMap<>();
  private long copied;

  DiffLines(Redaction redaction) {
    this.redaction = redaction;
  }

  /** Returns the lines of a file, or the reason why there are none. */
  List<String> of(ShownFile file, Optional<Hints> hints, HostName host) {
    return switch (file) {
      case ShownFile.NoLines(String subject, String why) -> none(subject, why);
      case ShownFile.Private(var texts, String why) -> none(texts.name(), why);
      case ShownFile.Entries(var texts) -> limited(texts.name(), lines(texts, hints, false), host);
      case ShownFile.Texts texts ->
          hints.isPresent()
              ? limited(texts.name(), lines(texts, hints, true), host)
              : lines(texts, hints, true);
    };
  }

  private List<String> none(String subject, String why) {
    return List.of(oneLine(DiffNote.of(subject, why)));
  }

  /** The name of a file must not add lines to a diff. */
  private String oneLine(String text) {
    return redaction.apply(text).replace("\r", "\\u000d").replace("\n", "\\u000a");
  }

  private List<String> lines(ShownFile.Texts file, Optional<Hints> hints, boolean hasContext) {
    if (isLargeSecret(file.before()) || isLargeSecret(file.after())) {
      return none(file.name(), "it has a secret, and is larger than 256 KiB");
    }
    String name = oneLine(file.name());
    String before = redaction.unwrap(file.before().utf8());
    String after = redaction.unwrap(file.after().utf8());
    List<String> diff =
        hasContext
            ? TextDiff.unified(name, before, after)
            : TextDiff.withoutContext(name, before, after);
    if (diff.isEmpty() && !file.before().equals(file.after())) {
      return none(file.name(), "only the ends of lines, or bytes that are no UTF-8, differ");
    }
    return diff.size() <= 2 ? diff : masked(diff, new FileSecrets(file, hints, redaction));
  }

  private boolean isLargeSecret(Bytes content) {
    return content.size() > Redaction.MAX_FILE && redaction.hasSecret(content.utf8());
  }

  /** Lines that a secret replaces probably contain the old one, which plumb does not know. */
  private List<String> masked(List<String> diff, FileSecrets secrets) {
    List<String> masked = new ArrayList<>();
    boolean replacedBySecret = false;
    for (String line : diff.subList(2, diff.size()).reversed()) {
      boolean removed = line.startsWith("-");
      boolean added = line.startsWith("+");
      replacedBySecret =
          added ? replacedBySecret || redaction.hasSecret(line) : replacedBySecret && removed;
      if (removed && replacedBySecret) {
        masked.add("-" + Secret.MASK);
      } else if (added || removed || line.startsWith(" ")) {
        masked.add(line.charAt(0) + secrets.mask(line.substring(1)));
      } else {
        masked.add(line);
      }
    }
    masked.addAll(diff.subList(0, 2).reversed());
    return masked.reversed();
  }

  private synchronized List<String> limited(String name, List<String> lines, HostName host) {
    if (lines.size() <= 2) {
      return lines;
    }
    Bytes text = Bytes.utf8(String.join("\n", lines));
    if (copied + text.size() <= MAX_COPIED) {
      copied += text.size();
      firstHosts.putIfAbsent(text.sha256(), host);
      return lines;
    }
    HostName first = firstHosts.get(text.sha256());
    return none(name, first == null ? "a run shows 16 MiB" : "they are the same as on " + first);
  }
}
