package dev.plumb.builtin.xml;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.XMLConstants;
import javax.xml.namespace.NamespaceContext;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathEvaluationResult;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Node;

/**
 * Finds nodes by XPath expressions.
 *
 * @param namespaces the URI of each prefix
 */
record Selector(Map<String, String> namespaces) implements NamespaceContext {

  /**
   * Returns what an expression selects.
   *
   * @param expression a path, or a condition, which selects {@code from} if it is true
   * @throws IllegalArgumentException with a sentence that starts with "must" if it is invalid
   */
  List<Node> select(Node from, String expression) {
    try {
      XPathEvaluationResult<?> result = xpath().evaluateExpression(expression, from);
      return switch (result.value()) {
        case XPathNodes nodes -> {
          List<Node> found = new ArrayList<>();
          nodes.forEach(found::add);
          yield found;
        }
        case Boolean truth -> truth ? List.of(from) : List.of();
        default ->
            throw new IllegalArgumentException(
                "must select nodes, but \"%s\" is a value".formatted(expression));
      };
    } catch (XPathExpressionException e) {
      throw invalid(expression, e);
    }
  }

  /** Throws as {@link #select} does if an expression is invalid in any document. */
  void check(String expression) {
    try {
      xpath().compile(expression);
    } catch (XPathExpressionException e) {
      throw invalid(expression, e);
    }
  }

  private XPath xpath() {
    XPath xpath = XPathFactory.newDefaultInstance().newXPath();
    xpath.setNamespaceContext(this);
    return xpath;
  }

  private static IllegalArgumentException invalid(String expression, XPathExpressionException e) {
    String reason =
        Optional.ofNullable(e.getCause()).map(Throwable::getMessage).orElse(e.getMessage());
    return new IllegalArgumentException(
        "must have a valid XPath expression, but \"%s\" is not: %s"
            .formatted(expression, String.valueOf(reason).replaceFirst("\\.$", "")),
        e);
  }

  @Override
  public String getNamespaceURI(String prefix) {
    return prefix.equals(XMLConstants.XML_NS_PREFIX)
        ? XMLConstants.XML_NS_URI
        : namespaces.getOrDefault(prefix, XMLConstants.NULL_NS_URI);
  }

  @Override
  public String getPrefix(String uri) {
    return namespaces.entrySet().stream()
        .filter(entry -> entry.getValue().equals(uri))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
  }

  @Override
  public Iterator<String> getPrefixes(String uri) {
    return List.of(getPrefix(uri)).iterator();
  }
}
