import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Node;

/**
 * Writes the licences and notices of a release's components, and fails if one has no licence text.
 * Maven's plugins would download the texts, and mostly get templates without the copyright lines.
 *
 * <p>Usage, at the top of the checkout: {@code java Notices.java BOM.xml LIBRARIES OUTPUT}
 */
final class Notices {

  /** For each component, the texts of its sources that its jar lacks. */
  private static final Path KEPT = Path.of("src/build/release/notices");

  private static final String INTRODUCTION =
      """
      plumb contains the libraries below. Their licences and notices follow the list.
      picocli is compiled into plumb's jar, and antlr4-runtime is a part of jmespath-core.
      A release with the directory "runtime" also contains OpenJDK: see runtime/legal.
      The container image also contains Debian's packages: see /usr/share/doc/*/copyright.

      """;

  private record Component(String group, String name, String version, List<String> licences) {}

  private Notices() {}

  public static void main(String[] args) throws Exception {
    StringBuilder notices = new StringBuilder(INTRODUCTION);
    Map<String, List<String>> namesByText = new LinkedHashMap<>();
    for (Component each : components(Path.of(args[0]))) {
      notices.append(
          "%s:%s:%s (%s)\n"
              .formatted(each.group, each.name, each.version, String.join(", ", each.licences)));
      for (String text : texts(each, Path.of(args[1])).values()) {
        namesByText.computeIfAbsent(text, _ -> new ArrayList<>()).add(each.name);
      }
    }
    namesByText.forEach(
        (text, names) -> {
          notices.append("\n").append("=".repeat(80)).append("\n");
          names.forEach(name -> notices.append("For ").append(name).append("\n"));
          notices.append("\n").append(text.stripTrailing()).append("\n");
        });
    Files.writeString(Path.of(args[2]), notices);
  }

  private static List<Component> components(Path bom) throws Exception {
    XPath path = XPathFactory.newInstance().newXPath();
    Node root = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(bom.toFile());
    List<Component> found = new ArrayList<>();
    for (Node node : path.evaluateExpression("/bom/components/component", root, XPathNodes.class)) {
      List<String> licences = new ArrayList<>();
      path.evaluateExpression(
              "licenses/license/id | licenses/license/name | licenses/expression",
              node,
              XPathNodes.class)
          .forEach(licence -> licences.add(licence.getTextContent()));
      found.add(
          new Component(
              path.evaluate("group", node),
              path.evaluate("name", node),
              path.evaluate("version", node),
              licences));
    }
    found.sort(Comparator.comparing(Component::name));
    return found;
  }

  /** Returns the texts of a component by the names of their files. */
  private static SortedMap<String, String> texts(Component component, Path libraries)
      throws IOException {
    SortedMap<String, String> texts = new TreeMap<>();
    read(KEPT.resolve(component.name), texts);
    Path jar = libraries.resolve(component.name + "-" + component.version + ".jar");
    if (Files.exists(jar)) {
      try (FileSystem entries = FileSystems.newFileSystem(jar)) {
        read(entries.getPath("META-INF"), texts);
      }
    }
    if (texts.keySet().stream().noneMatch(name -> name.startsWith("LICENSE"))) {
      // The Apache License names no holder, so plumb's own copy serves.
      if (!component.licences.equals(List.of("Apache-2.0"))) {
        System.err.printf(
            "%s has no licence text. Copy it from the library's sources to %s/%1$s/LICENSE.%n",
            component.name, KEPT);
        System.exit(1);
      }
      texts.put("LICENSE", Files.readString(Path.of("LICENSE")));
    }
    return texts;
  }

  private static void read(Path directory, Map<String, String> texts) throws IOException {
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*{LICENSE,NOTICE}*")) {
        for (Path file : files) {
          texts.put(file.getFileName().toString(), Files.readString(file));
        }
      }
    }
  }
}
