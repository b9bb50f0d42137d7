package dev.plumb.builtin.file;

import dev.plumb.diagnostic.Unsupported;
import dev.plumb.host.text.QuotedWords;
import dev.plumb.value.FileMode;
import dev.plumb.value.ModeChange;
import dev.plumb.value.UserName;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code rsync_opts} means for files of the control machine, by the manual of rsync. */
final class UploadOptions {
  private static final String ORIGIN = "\"rsync_opts\"";
  private static final String WITH_VALUE =
      "--((ex|in)clude(-from)?|filter|chown|chmod|bwlimit|(con)?timeout|info|compress-level)";
  private static final String WITHOUT_EFFECT =
      "-[achiOPqvzW]+|--(no-(motd|owner|group|times|[ogt])|archive|checksum|compress|delay-updates|human-readable|itemize-changes|omit-dir-times|partial|progress|quiet|stats|verbose|whole-file)";

  private final List<String> words;
  private final List<RsyncRule> rules = new ArrayList<>();
  private final List<ModeChange> ofFiles = new ArrayList<>();
  private final List<ModeChange> ofDirectories = new ArrayList<>();
  private Optional<UserName> owner = Optional.empty();
  private Optional<UserName> group = Optional.empty();

  /**
   * @throws IllegalArgumentException for an option or a rule that plumb does not have
   */
  UploadOptions(List<String> options, PatternFiles files) {
    // As in Ansible, the options are split into words and lose their quotes.
    this.words = options.stream().flatMap(option -> QuotedWords.split(option).stream()).toList();
    for (Iterator<String> rest = words.iterator(); rest.hasNext(); ) {
      String word = rest.next();
      String[] parts = word.split("=", 2);
      if (parts[0].matches(WITH_VALUE) && (parts.length == 2 || rest.hasNext())) {
        read(parts[0], parts.length == 2 ? parts[1] : rest.next(), files);
      } else if (!word.matches(WITHOUT_EFFECT + "|--no-p(erms)?|--delete(-after|-excluded)?")) {
        throw RsyncRule.unsupported("option", word, ORIGIN);
      }
    }
  }

  private void read(String option, String value, PatternFiles files) {
    switch (option) {
      case "--filter" ->
          Stream.of(value)
              .filter(rule -> !rule.isEmpty())
              .forEach(rule -> rules.add(RsyncRule.of(rule, ORIGIN)));
      case "--exclude", "--include" -> addPattern(option.substring(2), value, ORIGIN);
      case "--exclude-from", "--include-from" -> {
        String text = files.texts().get(value);
        if (text == null) {
          throw Unsupported.limit(
              "%s=%s without such a file next to the playbook or in the role's files"
                  .formatted(option, value));
        }
        RsyncRule.linesOf(text)
            .forEach(line -> addPattern(option.substring(2, 9), line, "the file " + value));
      }
      case "--chown" -> {
        String[] names = (value + ":").split(":", 3);
        owner = Optional.of(names[0]).filter(name -> !name.isEmpty()).map(UserName::of);
        group = Optional.of(names[1]).filter(name -> !name.isEmpty()).map(UserName::of);
      }
      case "--chmod" -> Stream.of(value.split(",", -1)).forEach(this::addMode);
      default -> {} // It concerns only the transfer.
    }
  }

  private void addPattern(String kind, String pattern, String origin) {
    if (!pattern.isEmpty()) {
      rules.add(
          RsyncRule.of(pattern.matches("(?s)[+-] .*|!") ? pattern : kind + " " + pattern, origin));
    }
  }

  private void addMode(String item) {
    ModeChange mode;
    try {
      mode = ModeChange.of(item.replaceFirst("^[DF]", ""));
    } catch (IllegalArgumentException _) {
      throw RsyncRule.unsupported("mode", item, ORIGIN);
    }
    if (!item.startsWith("D")) {
      ofFiles.add(mode);
    }
    if (!item.startsWith("F")) {
      ofDirectories.add(mode);
    }
  }

  /** Returns whether one of the words matches a regular expression. */
  boolean has(String regex) {
    return words.stream().anyMatch(word -> word.matches(regex));
  }

  List<RsyncRule> rules() {
    return rules;
  }

  Optional<UserName> owner() {
    return owner;
  }

  Optional<UserName> group() {
    return group;
  }

  boolean changesDirectoryModes() {
    return !ofDirectories.isEmpty();
  }

  /** Returns the mode that counts as the source's. */
  FileMode mode(FileMode source, boolean isDirectory) {
    FileMode mode = source;
    for (ModeChange change : isDirectory ? ofDirectories : ofFiles) {
      mode = change.applyTo(mode, isDirectory);
    }
    return mode;
  }
}
