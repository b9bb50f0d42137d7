package dev.plumb.builtin.xml;

import org.w3c.dom.Attr;
import org.w3c.dom.Comment;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.ProcessingInstruction;

/** The path of a single node, such as {@code /a/b[2]/@c}. */
final class XmlPath {

  private XmlPath() {}

  static String of(Node node) {
    if (node instanceof Document) {
      return "";
    }
    if (node instanceof Attr attribute) {
      return of(attribute.getOwnerElement()) + "/@" + attribute.getName();
    }
    int before = 0;
    int all = 0;
    Node parent = node.getParentNode();
    for (Node other = parent.getFirstChild(); other != null; other = other.getNextSibling()) {
      if (step(other).equals(step(node)) || (step(node).equals("*") && other instanceof Element)) {
        all++;
      }
      if (other.isSameNode(node)) {
        before = all;
      }
    }
    return of(parent) + "/" + step(node) + (all > 1 ? "[" + before + "]" : "");
  }

  /** A name in the default namespace has no prefix that a path could use. */
  private static String step(Node node) {
    return switch (node) {
      case Element element ->
          element.getNamespaceURI() != null && element.getPrefix() == null
              ? "*"
              : element.getTagName();
      case Comment _ -> "comment()";
      case ProcessingInstruction _ -> "processing-instruction()";
      default -> "text()";
    };
  }
}
