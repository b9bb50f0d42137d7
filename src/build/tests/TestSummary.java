import java.io.File;
import java.time.Instant;
import java.util.Objects;
import java.util.TreeSet;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Names each test that a build skipped, with the reason, and prints the totals. Arguments: the
 * build's directory, its start in seconds since 1970, and Maven's exit status.
 */
public class TestSummary {

  public static void main(String[] arguments) throws Exception {
    long started = Long.parseLong(arguments[1]);
    TreeSet<String> reasons = new TreeSet<>();
    int all = 0;
    int failed = 0;
    int skipped = 0;
    for (String directory : new String[] {"surefire-reports", "failsafe-reports"}) {
      File[] files = new File(arguments[0], directory).listFiles();
      for (File file : Objects.requireNonNullElse(files, new File[0])) {
        // Reports of earlier builds stay in these directories.
        if (file.getName().startsWith("TEST-") && file.lastModified() >= started * 1000) {
          Document report = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file);
          all += count(report, "testcase");
          failed += count(report, "failure") + count(report, "error");
          skipped += count(report, "skipped");
          addSkipped(report, reasons);
        }
      }
    }
    reasons.forEach(line -> System.out.println("Skipped: " + line));
    System.out.println("CONTRIBUTING.md lists the tests that this command does not run.");
    System.out.printf(
        "%s: %d tests passed, %d failed, %d skipped, in %d s%n",
        arguments[2].equals("0") && failed == 0 ? "OK" : "BUILD FAILED",
        all - failed - skipped,
        failed,
        skipped,
        Instant.now().getEpochSecond() - started);
  }

  private static int count(Document report, String element) {
    return report.getElementsByTagName(element).getLength();
  }

  private static void addSkipped(Document report, TreeSet<String> skipped) {
    NodeList marks = report.getElementsByTagName("skipped");
    for (int i = 0; i < marks.getLength(); i++) {
      Element mark = (Element) marks.item(i);
      Element test = (Element) mark.getParentNode();
      String type = test.getAttribute("classname").replaceFirst(".*\\.", "");
      skipped.add((type + " " + test.getAttribute("name")).strip() + ": " + reason(mark));
    }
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
