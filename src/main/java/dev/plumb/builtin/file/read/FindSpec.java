package dev.plumb.builtin.file.read;

import dev.plumb.diagnostic.Language;
import dev.plumb.host.files.DigestAlgorithm;
import dev.plumb.host.text.TextEncoding;
import dev.plumb.module.Arg;
import dev.plumb.value.BoundedRegex;
import dev.plumb.value.FileMode;
import dev.plumb.value.ModeChange;
import dev.plumb.value.PythonPattern;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Wildcards;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The arguments of module {@code find}. */
record FindSpec(
    @Arg(
            doc = "The directories to search. Missing ones are skipped.",
            example = "[/var/log]",
            aliases = {"name", "path"})
        List<RemotePath> paths,
    @Arg(
            doc =
                "Patterns for the names, with * and ?; one of them must match. Regular expressions"
                    + " with use_regex.",
            example = "['*.log']",
            aliases = "pattern")
        List<String> patterns,
    @Arg(doc = "Patterns for names to omit.", example = "['*.gz']", aliases = "exclude")
        List<String> excludes,
    @Arg(doc = "Whether patterns are regular expressions that match from the begin of a name.")
        boolean useRegex,
    @Arg(doc = "The kind of entries to list.", example = "directory", defaultValue = "file")
        FileType fileType,
    @Arg(doc = "Whether to search directories below.") boolean recurse,
    @Arg(doc = "With recurse: how deep to search. 1 is the directory itself.", example = "2")
        Optional<Integer> depth,
    @Arg(doc = "Whether to list names that begin with a dot.") boolean hidden,
    @Arg(doc = "Whether to follow symbolic links.") boolean follow,
    @Arg(
            doc =
                "The least age, in seconds or with the unit s, m, h, d or w. A negative one is the"
                    + " greatest age.",
            example = "2d")
        Optional<String> age,
    @Arg(doc = "The time that age is about.", example = "ctime", defaultValue = "mtime")
        AgeStamp ageStamp,
    @Arg(
            doc =
                "The least size, in bytes or with the unit b, k, m, g or t. A negative one is the"
                    + " greatest size.",
            example = "10m")
        Optional<String> size,
    @Arg(
            doc =
                "A regular expression that the begin of a line must match. Only for files; grep -P"
                    + " searches them.",
            example = "'ERROR .*'")
        Optional<String> contains,
    @Arg(doc = "Whether \"contains\" may match anywhere in the file, across lines.")
        boolean readWholeFile,
    @Arg(doc = "Whether to report the digest of each file, as its \"checksum\".")
        boolean getChecksum,
    @Arg(
            doc = "The kind of digest. Default: sha1.",
            example = "sha256",
            aliases = {"checksum", "checksum_algo"})
        Optional<DigestAlgorithm> checksumAlgorithm,
    @Arg(
            doc = "The encoding of the files that contains searches. The host needs iconv.",
            example = "utf-16")
        Optional<TextEncoding> encoding,
    @Arg(doc = "The mode of the entries, in octal digits or in words of chmod.", example = "'0644'")
        Optional<ModeChange> mode,
    @Arg(
            doc =
                "Whether the mode must be equal; otherwise one common bit is enough. Default: true.",
            example = "false")
        Optional<Boolean> exactMode,
    @Arg(doc = "The maximum number of entries to list.", example = "1") Optional<Integer> limit,
    Language language) {

  /** The kind of entries to list. */
  enum FileType {
    ANY,
    DIRECTORY,
    FILE,
    LINK
  }

  /** The time that an age is about. */
  enum AgeStamp {
    ATIME,
    CTIME,
    MTIME
  }

  private static final Map<String, Long> SECONDS =
      Map.of("", 1L, "s", 1L, "m", 60L, "h", 3600L, "d", 86_400L, "w", 604_800L);

  private static final Map<String, Long> BYTES =
      Map.of("", 1L, "b", 1L, "k", 1L << 10, "m", 1L << 20, "g", 1L << 30, "t", 1L << 40);

  private static final Pattern QUANTITY = Pattern.compile("(-?)(\\d{1,15})([a-z]?)");

  FindSpec {
    if (paths.isEmpty()) {
      throw new IllegalArgumentException("must have a directory in \"paths\"");
    }
    if (limit.filter(most -> most < 1).isPresent()) {
      throw new IllegalArgumentException("must have a \"limit\" of at least 1");
    }
    if (useRegex) {
      patterns.forEach(FindSpec::regex);
      excludes.forEach(FindSpec::regex);
    }
    age.ifPresent(text -> isWithin(text, SECONDS, 0));
    size.ifPresent(text -> isWithin(text, BYTES, 0));
  }

  boolean acceptsName(String name) {
    return (hidden || !name.startsWith("."))
        && (patterns.isEmpty() || matches(patterns, name))
        && !matches(excludes, name);
  }

  boolean acceptsMode(FileMode actual) {
    return mode.map(change -> change.applyTo(new FileMode(0), false).bits())
        .map(bits -> exactMode.orElse(true) ? actual.bits() == bits : (actual.bits() & bits) != 0)
        .orElse(true);
  }

  boolean acceptsAge(long seconds) {
    return age.isEmpty() || isWithin(age.get(), SECONDS, seconds);
  }

  boolean acceptsSize(long bytes) {
    return size.isEmpty() || isWithin(size.get(), BYTES, bytes);
  }

  private boolean matches(List<String> any, String name) {
    return any.stream()
        .anyMatch(text ->
            useRegex
                ? BoundedRegex.matcher(regex(text), name).find()
                : BoundedRegex.matcher(Wildcards.compile(text), name).matches());
  }

  /** Conditions for find that no wanted file violates, so that it does not read all others. */
  List<String> nameConditions() {
    if (useRegex || patterns.isEmpty()) {
      return List.of();
    }
    List<String> words = new ArrayList<>(List.of("("));
    for (String pattern : patterns) {
      words.addAll(List.of("-name", pattern, "-o"));
    }
    words.set(words.size() - 1, ")");
    return words;
  }

  private static Pattern regex(String text) {
    try {
      return PythonPattern.compile("^(?:" + text + ")");
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(
          "must have regular expressions, but \"%s\" is invalid: %s"
              .formatted(text, e.getDescription()),
          e);
    }
  }

  private static boolean isWithin(String limit, Map<String, Long> units, long amount) {
    Matcher found = QUANTITY.matcher(limit.toLowerCase(Locale.ROOT));
    if (!found.matches() || !units.containsKey(found.group(3))) {
      throw new IllegalArgumentException(
          "must have a limit such as \"10%s\", but was given \"%s\""
              .formatted(units.containsKey("d") ? "d" : "k", limit));
    }
    long wanted = Long.parseLong(found.group(2)) * units.get(found.group(3));
    return found.group(1).isEmpty() ? amount >= wanted : amount <= wanted;
  }
}
