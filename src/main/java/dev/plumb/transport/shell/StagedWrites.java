package dev.plumb.transport.shell;

import dev.plumb.remote.Step;
import dev.plumb.shell.ShellQuote;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Consecutive writes of short texts with the same permissions. The host stages those whose files
 * are new together, with {@code stage_new} of {@code write.sh}; each step then only renames its
 * file.
 */
final class StagedWrites {

  /** Their paths are the arguments of one program, and all are flushed within one timeout. */
  private static final int MAX_FILES = 100;

  private final List<Step.Write> writes;
  private final int firstJob;
  private final String nonce;
  private final ScriptTexts texts;

  private StagedWrites(List<Step.Write> writes, int firstJob, String nonce, ScriptTexts texts) {
    this.writes = writes;
    this.firstJob = firstJob;
    this.nonce = nonce;
    this.texts = texts;
  }

  /** Returns the writes that begin at a step; none unless there are several. */
  static StagedWrites at(List<Step> steps, int from, String nonce, ScriptTexts texts) {
    List<Step.Write> writes = new ArrayList<>();
    for (Step step : steps.subList(from, Math.min(steps.size(), from + MAX_FILES))) {
      if (!(step instanceof Step.Write write)
          || !mayBeNew(write)
          || (!writes.isEmpty() && !samePermissions(writes.getFirst(), write))) {
        break;
      }
      writes.add(write);
    }
    return new StagedWrites(writes.size() > 1 ? writes : List.of(), from, nonce, texts);
  }

  private static boolean mayBeNew(Step.Write write) {
    String path = write.path().value();
    // The script splits lists of paths, and the output of stat at colons.
    return ShellQuote.word(path).equals(path)
        && !path.contains(":")
        && write.replaces().isEmpty()
        && write.validate().isEmpty()
        && WriteScript.text(write).isPresent();
  }

  private static boolean samePermissions(Step.Write one, Step.Write other) {
    return one.mode().equals(other.mode())
        && one.owner().equals(other.owner())
        && one.group().equals(other.group());
  }

  boolean contains(int job) {
    return job >= firstJob && job < firstJob + writes.size();
  }

  /** Returns the call for one of the writes, without redirections. */
  String call(int job) {
    Step.Write write = writes.get(job - firstJob);
    String paths = staged(job) + " " + write.path().value();
    return "{ "
        + (job == firstJob ? stage() + " && " : "")
        + "if is_staged "
        + paths
        + "; then mv -fT -- "
        + paths
        + "; else "
        + WriteScript.call(job, write, nonce, texts)
        + "; fi; }";
  }

  /** Returns the line that follows a job: after the last one, the journal is emptied. */
  String after(int job) {
    return contains(job) && !contains(job + 1) ? "drop; ( prune ) 9>&-\n" : "";
  }

  private String stage() {
    // A directory sorts before those below it.
    SortedSet<String> directories = new TreeSet<>(List.of("/"));
    List<String> staged = new ArrayList<>();
    StringBuilder files = new StringBuilder();
    for (Step.Write write : writes) {
      RemotePath above = write.path().parent();
      while (directories.add(above.value())) {
        above = above.parent();
      }
      staged.add(staged(firstJob + staged.size()));
      files.append(' ').append(staged.getLast()).append(' ').append(write.path().value());
      files.append(' ').append(texts.variable(WriteScript.text(write).orElseThrow()));
    }
    Step.Write first = writes.getFirst();
    return "_staged="
        + ShellQuote.word(String.join(" ", staged))
        + "; stage_new "
        + ShellQuote.word(first.mode().map(Object::toString).orElse(""))
        + " "
        + ShellQuote.word(
            first.owner().map(Object::toString).orElse("")
                + first.group().map(group -> ":" + group).orElse(""))
        + " "
        + ShellQuote.word(String.join(" ", directories))
        + files;
  }

  private String staged(int job) {
    String path = writes.get(job - firstJob).path().value();
    return path.substring(0, path.lastIndexOf('/')) + "/.plumb-" + WriteScript.id(job, nonce) + "n";
  }
}
