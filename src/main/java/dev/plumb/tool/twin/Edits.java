package dev.plumb.tool.twin;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.tool.twin.Edit.Kind;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import dev.plumb.yaml.SourceFile;
import dev.plumb.yaml.YamlReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the edits in the files of a change. A file that has no bearing on hosts, such as a README,
 * has none.
 *
 * @param inventory the real paths of its sources
 * @param isCopied whether a task has used a file as a whole, such as a template
 * @param isNamed whether a run has read a file, or one of its playbooks names it
 */
record Edits(List<Path> inventory, Predicate<Path> isCopied, Predicate<ChangedFile> isNamed) {
  private static final Pattern OF_TESTS =
      Pattern.compile("(^|/)(tests|molecule|\\.github|\\.gitlab)/");
  private static final Pattern OF_FILES =
      Pattern.compile(
          "(^|/)(templates|files|meta|library|module_utils|\\w+_plugins)/|\\.(j2|ftl)$");
  private static final Pattern OF_TASKS = Pattern.compile("(^|/)(tasks|handlers|vars|defaults)/");
  private static final Pattern OF_ROLE =
      Pattern.compile("(^|/)roles/[^/]+/(tasks|handlers|vars|defaults)/");
  private static final Pattern OF_HOSTS = Pattern.compile("(^|/)(group|host)_vars/");
  private static final Pattern OF_INVENTORIES =
      Pattern.compile("(^|/)(inventor(y|ies)(/|[\\w.-]*$)|hosts(\\.\\w+)?$)");
  private static final Pattern OF_PEOPLE =
      Pattern.compile("(?i)(^|/)(readme[^/]*|\\.git\\w+|\\.keep)$");
  private static final Pattern YAML = Pattern.compile("\\.(ya?ml|json)$|(group|host)_vars/[^.]+$");
  private static final Pattern REQUIREMENTS =
      Pattern.compile("(^|/)(requirements\\.ya?ml|\\.gitmodules)$");

  /** A changed ciphertext is an edit, and nothing is decrypted for that. */
  private static final Decryption CIPHERTEXT =
      new Decryption() {
        @Override
        public Optional<String> decrypt(String encrypted, Place place, Diagnostics problems) {
          return Optional.of(encrypted);
        }

        @Override
        public void registerSecret(Secret secret) {}
      };

  List<Edit> of(ChangedFile file) {
    if (!Files.exists(file.path())) {
      return has(OF_FILES, file)
              && !has(OF_ROLE, file)
              && !YAML.matcher(file.baseName()).find()
              && isNamed.test(file)
          ? whole(Kind.REMOVED_FILE, file)
          : List.of();
    }
    if (isCopied.test(file.path())) {
      return whole(Kind.FILE, file);
    }
    if (has(OF_TESTS, file) || has(OF_PEOPLE, file)) {
      return List.of();
    }
    // git names a submodule by its directory.
    if (has(REQUIREMENTS, file) || Files.isDirectory(file.path())) {
      return whole(Kind.REQUIREMENTS, file);
    }
    if (!has(OF_HOSTS, file) && inventory.stream().anyMatch(file.path()::startsWith)) {
      return lines(file);
    }
    // A role can be called "files".
    if (has(OF_FILES, file) && !has(OF_ROLE, file)) {
      return whole(Kind.FILE, file);
    }
    if (has(OF_INVENTORIES, file)
        && !has(OF_HOSTS, file)
        && !has(OF_ROLE, file)
        && !isNamed.test(file)) {
      return whole(Kind.OTHER_INVENTORY, file);
    }
    Optional<Value> now = has(YAML, file) ? document(file.path()) : Optional.empty();
    if (!has(OF_TASKS, file)
        && !has(OF_HOSTS, file)
        && now.filter(YamlEdits::isPlaybook).isEmpty()
        && !isNamed.test(file)) {
      return List.of();
    }
    return now.filter(document -> !document.isScalar())
        .map(after ->
            YamlEdits.between(
                file, file.former().flatMap(Edits::document).orElse(Value.nothing()), after))
        .orElseGet(() -> whole(Kind.FILE, file));
  }

  private static boolean has(Pattern part, ChangedFile file) {
    return part.matcher(file.name()).find();
  }

  private static List<Edit> whole(Kind kind, ChangedFile file) {
    return List.of(new Edit(kind, file, Set.of(), file.name()));
  }

  private static Optional<SourceText> text(Path file) {
    return SourceFile.read(file, file.toString(), Place.NONE, new Diagnostics(), CIPHERTEXT);
  }

  private static Optional<Value> document(Path file) {
    return text(file).flatMap(text -> YamlReader.read(text, new Diagnostics(), CIPHERTEXT));
  }

  /** An inventory has several formats. In each, a value and a host begin on their own line. */
  private static List<Edit> lines(ChangedFile file) {
    Map<String, Integer> unmatched = new HashMap<>();
    file.former()
        .flatMap(Edits::text)
        .ifPresent(
            text -> text.lines().forEach(line -> unmatched.merge(line.strip(), 1, Integer::sum)));
    List<String> lines = text(file.path()).map(SourceText::lines).orElse(List.of());
    List<Edit> edits = new ArrayList<>();
    for (int at = 0; at < lines.size(); at++) {
      String line = lines.get(at).strip();
      if (unmatched.merge(line, -1, Integer::sum) < 0 && !line.matches("|---|[#;\\[].*")) {
        edits.add(new Edit(Kind.INVENTORY_LINE, file, Set.of(at + 1), line));
      }
    }
    return edits;
  }
}
