import java.io.File;
import java.time.Instant;
import java.util.Objects;
import java.util.TreeSet;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Names each test that this build skipped, with the reason. Arguments: the build's directory, its
 * start time, the tag that it left out, and whether it left out the lab.
 */
public class SkippedTests {

  public static void main(String[] arguments) throws Exception {
    long started = Instant.parse(arguments[1]).toEpochMilli();
    TreeSet<String> skipped = new TreeSet<>();
    for (String directory : new String[] {"surefire-reports", "failsafe-reports"}) {
      File[] reports = new File(arguments[0], directory).listFiles();
      for (File report : Objects.requireNonNullElse(reports, new File[0])) {
        // Reports of earlier builds stay in these directories.
        if (report.getName().startsWith("TEST-") && report.lastModified() >= started) {
          addSkipped(report, skipped);
        }
      }
    }
    System.out.println("Skipped tests: " + skipped.size());
    skipped.forEach(line -> System.out.println("  " + line));
    if (arguments[2].equals("long")) {
      System.out.println("Not run: the tests tagged \"long\". To run them: system-tests/run java");
    }
    if (Boolean.parseBoolean(arguments[3])) {
      System.out.println("Not run: the tests on lab hosts, because of -DskipLab");
    }
  }

  private static void addSkipped(File report, TreeSet<String> skipped) throws Exception {
    NodeList marks =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(report)
            .getElementsByTagName("skipped");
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
