package dev.plumb.cli.option;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.process.ProcessEnvironment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A report requested by {@code --report}, and the writable file it goes to. */
public record ReportFile(Format format, Path path) {

  /** The formats of report files. */
  public enum Format {
    JSON,
    JSONL,
    JUNIT,
    MARKDOWN,
    HTML,
    GITHUB,
    GITLAB,
    SARIF,
    PROMETHEUS,
    DOT,
    MERMAID,
    SVG;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static final String FORMATS =
      Stream.of(Format.values()).map(Format::toString).collect(Collectors.joining(", "));

  /** Stands for standard output. */
  private static final Path STANDARD_OUTPUT = Path.of("-");

  /** Returns whether the report goes to standard output. */
  public boolean isPrinted() {
    return path.equals(STANDARD_OUTPUT);
  }

  static ReportFile parse(String text, ProcessEnvironment environment) {
    int equals = text.indexOf('=');
    if (equals < 1 || equals == text.length() - 1) {
      throw Flags.invalid(
          "--report", "must be FORMAT=FILE, such as html=report.html, but is \"" + text + "\"");
    }
    String name = text.substring(0, equals);
    Format format =
        Stream.of(Format.values())
            .filter(each -> each.toString().equals(name))
            .findFirst()
            .orElseThrow(() ->
                Flags.invalid(
                    "--report",
                    "must name a format (%s), but names \"%s\"".formatted(FORMATS, name)));
    if (text.endsWith("=-")) {
      return new ReportFile(format, STANDARD_OUTPUT);
    }
    return new ReportFile(format, writable("Report", text.substring(equals + 1), environment));
  }

  /**
   * Returns a file that a run writes at its end, which may be an hour away.
   *
   * @throws BadInputException if it cannot be written
   */
  public static Path writable(String kind, String name, ProcessEnvironment environment) {
    Path file = environment.workingDirectory().resolve(name);
    Path parent = file.getParent();
    boolean device = Files.exists(file) && !Files.isRegularFile(file);
    if (parent == null || !Files.isWritable(device ? file : parent) || Files.isDirectory(file)) {
      throw new BadInputException(
          kind + " not writable",
          "The file " + file + " cannot be written. Its directory must exist and be writable.");
    }
    return file;
  }
}
