import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Counts the tests that a build skipped by reason, names those that failed, and prints the totals.
 * It exits with 1 if the build failed.
 *
 * <p>Arguments: the build's directory, its start in seconds since 1970, and Maven's exit status.
 * {@code --log FILE} names Maven's output. {@code --expect FILE} names a file of regular
 * expressions: a skip whose reason matches none fails the build.
 */
public class TestSummary {

  private static final String MISSING = " is not installed";
  private static final int MOST_LINES = 20;

  private record Result(String test, String reason) {
    @Override
    public String toString() {
      return test + ": " + reason;
    }
  }

  public static void main(String[] arguments) throws Exception {
    long started = Long.parseLong(arguments[1]);
    List<Result> failed = new ArrayList<>();
    List<Result> skipped = new ArrayList<>();
    int all = 0;
    for (String directory : new String[] {"surefire-reports", "failsafe-reports"}) {
      File[] files = new File(arguments[0], directory).listFiles();
      for (File file : Objects.requireNonNullElse(files, new File[0])) {
        // Reports of earlier builds stay in these directories.
        if (file.getName().startsWith("TEST-") && file.lastModified() >= started * 1000) {
          Document report = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file);
          all += report.getElementsByTagName("testcase").getLength();
          failed.addAll(results(report, "failure"));
          failed.addAll(results(report, "error"));
          skipped.addAll(results(report, "skipped"));
        }
      }
    }
    Path list = Path.of(arguments[0], "skipped.txt");
    Files.write(list, skipped.stream().map(Result::toString).sorted().toList());
    printReasons(skipped, list);

    List<Result> unexpected = new ArrayList<>();
    Optional<Path> expected = option(arguments, "--expect");
    if (expected.isPresent()) {
      List<String> patterns = Files.readAllLines(expected.get());
      unexpected.addAll(skipped);
      unexpected.removeIf(skip -> patterns.stream().anyMatch(skip.reason()::matches));
    }
    print("Unexpected skip: ", unexpected);
    print("Failed: ", failed);

    boolean passed = arguments[2].equals("0") && failed.isEmpty() && unexpected.isEmpty();
    Optional<Path> log = option(arguments, "--log");
    if (!passed && log.isPresent()) {
      if (failed.isEmpty()) {
        printErrors(log.get());
      }
      System.out.println("The whole log is " + log.get().toAbsolutePath());
    }
    System.out.println("CONTRIBUTING.md lists the tests that this command does not run.");
    System.out.printf(
        "%s: %d tests passed, %d failed, %d skipped, in %d s%n",
        passed ? "OK" : "BUILD FAILED",
        all - failed.size() - skipped.size(),
        failed.size(),
        skipped.size(),
        Instant.now().getEpochSecond() - started);
    System.exit(passed ? 0 : 1);
  }

  private static Optional<Path> option(String[] arguments, String name) {
    int index = List.of(arguments).indexOf(name);
    return index < 0 ? Optional.empty() : Optional.of(Path.of(arguments[index + 1]));
  }

  /** Missing programs share one line, because a small machine lacks twenty. */
  private static void printReasons(List<Result> skipped, Path list) {
    Map<String, Integer> counts = new TreeMap<>();
    skipped.forEach(skip -> counts.merge(skip.reason(), 1, Integer::sum));
    List<String> programs = new ArrayList<>();
    int withoutProgram = 0;
    for (Map.Entry<String, Integer> count : counts.entrySet()) {
      if (count.getKey().matches("\\S+" + MISSING)) {
        programs.add(count.getKey().replace(MISSING, " (" + count.getValue() + ")"));
        withoutProgram += count.getValue();
      } else {
        System.out.printf("Skipped %d: %s%n", count.getValue(), count.getKey());
      }
    }
    if (withoutProgram > 0) {
      System.out.printf(
          "Skipped %d: not installed: %s%n", withoutProgram, String.join(", ", programs));
    }
    if (!skipped.isEmpty()) {
      System.out.println(list + " names the skipped tests.");
    }
  }

  private static void print(String prefix, List<?> lines) {
    lines.stream()
        .map(line -> prefix + line)
        .sorted()
        .limit(MOST_LINES)
        .forEach(line -> System.out.println(line.replaceFirst("^(.{200}).+", "$1...")));
    if (lines.size() > MOST_LINES) {
      System.out.printf("... and %d more%n", lines.size() - MOST_LINES);
    }
  }

  /** Without a failed test, only Maven's own errors give the cause, such as the compiler's. */
  private static void printErrors(Path log) throws IOException {
    new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.matches("(\\[ERROR]|Error:) \\S.*"))
        .limit(5)
        .forEach(System.out::println);
  }

  private static List<Result> results(Document report, String element) {
    List<Result> results = new ArrayList<>();
    NodeList marks = report.getElementsByTagName(element);
    for (int i = 0; i < marks.getLength(); i++) {
      Element mark = (Element) marks.item(i);
      Element test = (Element) mark.getParentNode();
      String type = test.getAttribute("classname").replaceFirst(".*\\.", "");
      results.add(new Result((type + " " + test.getAttribute("name")).strip(), reason(mark)));
    }
    return results;
  }

  /** A disabled test has a message; a failed assumption has an exception with its stack trace. */
  private static String reason(Element mark) {
    String text =
        mark.getAttribute("message").isBlank()
            ? mark.getTextContent().split("\n\tat ")[0].replaceFirst("^[\\w.]+:", "")
            : mark.getAttribute("message");
    String reason =
        text.replaceFirst("Assumption failed:|assumption was not met due to:", "")
            .replaceAll("\\s+", " ")
            .strip();
    return reason.isEmpty() ? "no reason is given" : reason;
  }
}
