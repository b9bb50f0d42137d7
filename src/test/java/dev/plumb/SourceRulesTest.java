package dev.plumb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.LogHeading;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.project.catalog.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules about the sources of the application that its classes do not show. */
class SourceRulesTest {

  private static final Path SOURCES = Path.of("src/main/java");

  /** What the engine must know of a module is a trait or an interface of the module. */
  @Test
  void theEngineKnowsNoModuleByItsNameOrArguments() throws IOException {
    Set<String> words = new HashSet<>(new ModuleRegistry(Modules.all()).names());
    words.addAll(List.of("remote_src", "dest_port", "peer", "user_input", "seconds"));
    List<String> named = new ArrayList<>();
    for (Path file : files()) {
      if (file.startsWith(SOURCES.resolve("dev/plumb/engine"))) {
        Pattern.compile("\"(?:\\.(?!service))?(\\w+)\"")
            .matcher(Files.readString(file))
            .results()
            .filter(word -> words.contains(word.group(1)))
            .forEach(word -> named.add(file.getFileName() + ": " + word.group()));
      }
    }
    assertThat(named).isEmpty();
  }

  /** A longer script is a resource, where it needs no escapes and shellcheck reads it. */
  @Test
  void noTextBlockHasMoreThan15LinesOfShell() throws IOException {
    Pattern shell =
        Pattern.compile("(?m)(^ *|; )(fi|done|esac)\\b|\"\\$[1-9@]\"|\\|\\| (exit|return)\\b");
    List<String> found = new ArrayList<>();
    int shellBlocks = 0;
    for (Path file : files()) {
      String[] pieces = Files.readString(file).split("\"\"\"");
      for (int block = 1; block < pieces.length; block += 2) {
        // A systemd unit may have a line of shell among its settings.
        if (shell.matcher(pieces[block]).find() && !pieces[block].contains("[Unit]")) {
          shellBlocks++;
          List<String> lines = pieces[block].strip().lines().toList();
          if (lines.size() > 15) {
            found.add(SOURCES.relativize(file) + ": " + lines.getFirst());
          }
        }
      }
    }
    assertThat(shellBlocks).isPositive();
    assertThat(found).as("scripts to load with ShellScript").isEmpty();
  }

  /** A rewording would change the decision. The writer and the reader must share a constant. */
  @Test
  void comparesNoProblemOrChangeWithAPhraseOfItsOwn() throws IOException {
    String call =
        "\\s*\\.(contains|startsWith|endsWith|equals|matches|indexOf|replace\\w*)\\(\\s*\"[^\"\\n]*";
    Pattern read =
        Pattern.compile(
            "(summary(\\(\\))?|detail(\\(\\))?|reason\\(\\))"
                + call
                + "[a-z]{3}"
                + "|(before|after)\\(\\)"
                + call
                + "[a-z] [a-z]");

    assertThat(List.of("detail.contains(\"Its journal\")", "each.after().equals(\"as declared\")"))
        .allMatch(read.asPredicate());
    assertThat(filesWith(read)).isEmpty();
  }

  /** A copy would keep the old words, which nothing recognizes any more. */
  @Test
  void spellsEachRecognizedPhraseInOneClass() throws IOException {
    Map<String, String> owners =
        Map.of(
            "Its (log|journal) (ends|has)", "LogHeading.java",
            "\"(plumb )?does not support ", "Unsupported.java",
            "\"(Unknown (module|argument|keyword)|Invalid arguments?)\"[,;)]", "Unsupported.java");

    for (var owner : owners.entrySet()) {
      assertThat(filesWith(Pattern.compile(owner.getKey())))
          .as(owner.getKey())
          .containsExactly(owner.getValue());
    }
  }

  /** A role's script cannot use the constant, and projects have copies of it. */
  @Test
  void quotesTheLogOfFelixBelowAHeadingThatIsMasked() {
    assertThat(Path.of("playbooks/roles/calico/modules/calico_felix.sh"))
        .content()
        .contains(LogHeading.END_OF_LOG.text());
  }

  private static List<String> filesWith(Pattern pattern) throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : files()) {
      if (pattern.matcher(Files.readString(file)).find()) {
        found.add(file.getFileName().toString());
      }
    }
    return found;
  }

  private static List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(SOURCES)) {
      return all.filter(path -> path.toString().endsWith(".java")).sorted().toList();
    }
  }
}
