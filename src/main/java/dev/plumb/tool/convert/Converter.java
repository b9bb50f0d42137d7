package dev.plumb.tool.convert;

import dev.plumb.diagnostic.Ciphertext;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.diagnostic.TextDecoder;
import dev.plumb.language.jinja.syntax.JinjaSyntaxException;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.tool.convert.Code.ValueKind;
import dev.plumb.tool.convert.Finding.Subject;
import dev.plumb.tool.convert.Finding.Verdict;
import dev.plumb.yaml.YamlOutline;
import dev.plumb.yaml.YamlOutline.Kind;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Converts a file or a directory of playbooks, roles, variables and templates in memory. */
public final class Converter {

  /** Modules and the variables that they set in Ansible, but not in plumb. */
  private static final Map<String, String> FACTS =
      Map.of("service_facts:", "services", "package_facts:", "packages");

  private final TaskCheck tasks;
  private final TranslationCheck check = new TranslationCheck();
  private final Map<String, ValueKind> variables = new HashMap<>();
  private final List<Finding> findings = new ArrayList<>();
  private final Map<Path, String> converted = new TreeMap<>();
  private final List<Path> copied = new ArrayList<>();

  /**
   * @param modules what plumb has; tasks of other modules need a person
   */
  public Converter(ModuleRegistry modules) {
    this.tasks = new TaskCheck(modules);
  }

  /**
   * Translates a condition, or a tag with its braces, as advice for a person; nothing if it is not
   * Jinja2, or cannot be translated.
   */
  public static Optional<String> suggestion(String jinja) {
    ExpressionTranslator expressions = new ExpressionTranslator(Map.of(), new Conditions(), '\'');
    String text = jinja.strip();
    try {
      String code;
      if (text.startsWith("{{") && text.endsWith("}}")) {
        code = "${" + expressions.translate(text.replaceAll("^\\{\\{-?|-?}}$", "")).text() + "}";
      } else if (text.startsWith("{%") || text.startsWith("{#")) {
        code = new TemplateTranslator(Map.of()).tagAlone(text);
      } else {
        code = expressions.condition(text);
      }
      // Only a boolean needs this conversion before a built-in for strings.
      return Optional.of(code.replace("?string?", "?")).filter(ours -> !ours.equals(text));
    } catch (JinjaSyntaxException
        | Untranslatable
        | NoSuchElementException
        | IndexOutOfBoundsException
        | StackOverflowError _) {
      return Optional.empty();
    }
  }

  /** Returns the findings of all files. */
  public List<Finding> findings() {
    return List.copyOf(findings);
  }

  /** Returns the new texts by their paths relative to the source. */
  public Map<Path, String> converted() {
    return converted;
  }

  /** Returns the other files, relative to the source. */
  public List<Path> copied() {
    return copied;
  }

  /** Converts a source, which stays as it is. A file that is not readable becomes a finding. */
  public void convert(Path source) throws IOException {
    Map<Path, SourceText> texts = new TreeMap<>();
    for (Path file : files(source)) {
      Path relative = root(source).relativize(file.toAbsolutePath());
      try {
        text(file, relative.toString())
            .ifPresentOrElse(
                text -> texts.put(relative, new SourceText(file.toString(), text)),
                () -> copied.add(relative));
      } catch (IOException e) {
        unreadable(file, e);
        if (Files.isReadable(file)) {
          copied.add(relative);
        }
      }
    }
    texts.forEach((path, text) -> readTypes(path, text.text()));
    texts.forEach((path, text) -> {
      if (!isTemplate(path.toString())) {
        check.read(text, hasVariables(path));
      }
    });
    FACTS.forEach((module, name) -> {
      if (texts.values().stream().anyMatch(text -> text.text().contains(module))) {
        variables.putIfAbsent(name, ValueKind.FACT);
      }
    });
    texts.forEach(this::convert);
  }

  private void unreadable(Path file, IOException e) {
    findings.add(
        new Finding(
            isTemplate(file.toString()) ? Subject.TEMPLATE : Subject.EXPRESSION,
            Verdict.NEEDS_YOU,
            Place.of(new SourceText(file.toString(), ""), 1, 1),
            String.valueOf(file.getFileName()),
            Set.of("It is not converted: it " + InputFile.problem(file, e))));
  }

  private static boolean hasVariables(Path path) {
    return path.toString().matches("(.*/)?(defaults|vars|group_vars|host_vars)/.*");
  }

  /** Returns the text of a file that may contain expressions. */
  private static Optional<String> text(Path file, String name) throws IOException {
    if (!Files.isReadable(file)) {
      throw new AccessDeniedException(file.toString());
    }
    boolean known = name.matches(".*\\.(ya?ml|j2)");
    // Hidden directories belong to other programs, such as those that run tests.
    if (name.matches("(.*/)?\\..*") || (!known && !isTemplate(name))) {
      return Optional.empty();
    }
    try {
      String text = InputFile.text(file);
      return Optional.of(text)
          .filter(_ -> !Ciphertext.isVault(text))
          .filter(_ -> known || text.matches("(?s).*\\{[{%#].*") || hasFreeMarker(text));
    } catch (TextDecoder.NotTextException e) {
      if (known) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static boolean hasFreeMarker(String text) {
    return !TemplateLayout.escaped(text).equals(text);
  }

  private static boolean isTemplate(String name) {
    return name.endsWith(".j2") || name.matches("(.*/)?templates/.*");
  }

  /** Returns the directory that the paths of a source are relative to. */
  public static Path root(Path source) {
    Path absolute = source.toAbsolutePath();
    return Files.isDirectory(source) ? absolute : absolute.resolveSibling("");
  }

  private List<Path> files(Path source) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        source,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return folder.endsWith(".git")
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            unreadable(file, e);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (Files.isRegularFile(file)) {
              files.add(file);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return files;
  }

  /** Notes the types of variables; a variable with values of several types has none. */
  private void readTypes(Path path, String text) {
    if (!hasVariables(path)) {
      return;
    }
    try {
      for (YamlOutline document : YamlOutline.of(text)) {
        document
            .entries()
            .forEach(entry ->
                variables.merge(
                    entry.key().text(),
                    type(entry.value()),
                    (one, other) -> one == other ? one : ValueKind.ANY));
      }
    } catch (IllegalArgumentException _) {
      // The conversion of the file reports it.
      return;
    }
  }

  private static ValueKind type(YamlOutline value) {
    if (value.kind() != Kind.SCALAR) {
      return value.kind() == Kind.LIST ? ValueKind.LIST : ValueKind.MAPPING;
    }
    if (value.local() || value.text().contains("{{") || value.text().isEmpty()) {
      return ValueKind.ANY;
    }
    return value.style() != ' '
        ? ValueKind.TEXT
        : value.text().matches("(?i)true|false|yes|no|on|off")
            ? ValueKind.BOOL
            : value.text().matches("[-+]?\\d[\\d_]*") ? ValueKind.NUMBER : ValueKind.ANY;
  }

  private void convert(Path path, SourceText source) {
    try {
      if (isTemplate(path.toString())) {
        TemplateTranslator template = new TemplateTranslator(variables);
        String text = template.translate(source.text());
        List<TemplateTranslator.Result> results = new ArrayList<>(template.results());
        check
            .ofFile(source.text(), text)
            .ifPresent(how ->
                results.add(
                    new TemplateTranslator.Result(
                        Verdict.NEEDS_YOU, 0, path.toString(), Set.of(how))));
        addAll(results, source);
        converted.put(Path.of(path.toString().replaceFirst("\\.j2$", ".ftl")), text);
      } else {
        YamlTranslator yaml = new YamlTranslator(source, variables, tasks, check);
        converted.put(path, yaml.translate());
        findings.addAll(yaml.findings());
      }
    } catch (IllegalArgumentException
        | JinjaSyntaxException
        | Untranslatable
        | StackOverflowError e) {
      findings.add(
          new Finding(
              isTemplate(path.toString()) ? Subject.TEMPLATE : Subject.EXPRESSION,
              Verdict.NEEDS_YOU,
              Place.of(source, 1, 1),
              path.toString(),
              Set.of(
                  e instanceof StackOverflowError
                      ? "It is nested too deeply."
                      : String.valueOf(e.getMessage()))));
      copied.add(path);
    }
  }

  private void addAll(List<TemplateTranslator.Result> results, SourceText source) {
    Verdict worst = Verdict.EXACT;
    for (TemplateTranslator.Result result : results) {
      worst = worst.compareTo(result.verdict()) < 0 ? result.verdict() : worst;
      Place place = place(source, result.start());
      findings.add(
          new Finding(
              Subject.EXPRESSION, result.verdict(), place, result.source(), result.notes()));
    }
    findings.add(
        new Finding(Subject.TEMPLATE, worst, Place.of(source, 1, 1), source.name(), Set.of()));
  }

  /** Returns the place of an offset. */
  static Place place(SourceText source, int offset) {
    int line = 1;
    int before = -1;
    for (int end = source.text().indexOf('\n');
        end >= 0 && end < offset;
        end = source.text().indexOf('\n', end + 1)) {
      line++;
      before = end;
    }
    return Place.of(source, line, offset - before);
  }
}
