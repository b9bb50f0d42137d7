package dev.plumb.builtin.xml;

import dev.plumb.value.Bytes;
import java.nio.charset.CharsetEncoder;
import org.w3c.dom.CDATASection;
import org.w3c.dom.Comment;
import org.w3c.dom.Element;
import org.w3c.dom.EntityReference;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.w3c.dom.ProcessingInstruction;
import org.w3c.dom.Text;

/** Writes an {@link XmlDocument} as libxml2 does, which Ansible's module uses. */
final class XmlWriter {

  private final boolean indent;
  private final CharsetEncoder encoder;
  private final StringBuilder out = new StringBuilder();

  private XmlWriter(XmlDocument document, boolean indent) {
    this.indent = indent;
    this.encoder = document.charset().newEncoder();
  }

  /**
   * Returns the document in its own encoding.
   *
   * @param indent whether elements without texts are indented, and the last line has an end
   */
  static Bytes write(XmlDocument document, boolean indent) {
    XmlWriter writer = new XmlWriter(document, indent);
    writer.out.append(document.declaration());
    NodeList nodes = document.dom().getChildNodes();
    for (int i = 0; i < nodes.getLength(); i++) {
      int before = i;
      document
          .doctype()
          .filter(doctype -> doctype.nodesBefore() == before)
          .ifPresent(doctype -> writer.out.append('\n').append(doctype.text()));
      writer.out.append('\n');
      writer.write(nodes.item(i), indent ? 0 : -1);
    }
    String text = writer.out.append(indent ? "\n" : "").toString();
    return Bytes.of(
        (document.crlf() ? text.replace("\n", "\r\n") : text).getBytes(document.charset()));
  }

  /** Returns a node without indentation. */
  static String write(XmlDocument document, Node node) {
    XmlWriter writer = new XmlWriter(document, false);
    writer.write(node, -1);
    return writer.out.toString();
  }

  /**
   * @param depth how far the node is indented; -1 within texts, where white space has a meaning
   */
  private void write(Node node, int depth) {
    switch (node) {
      case Element element -> writeElement(element, depth);
      case CDATASection cdata -> out.append("<![CDATA[").append(cdata.getData()).append("]]>");
      case Text text -> escape(text.getData(), false);
      case Comment comment -> out.append("<!--").append(comment.getData()).append("-->");
      case EntityReference entity -> out.append('&').append(entity.getNodeName()).append(';');
      case ProcessingInstruction pi ->
          out.append(("<?" + pi.getTarget() + " " + pi.getData()).strip()).append("?>");
      default -> throw new IllegalStateException("unexpected in a document: " + node);
    }
  }

  private void writeElement(Element element, int depth) {
    out.append('<').append(element.getTagName());
    for (String name : XmlDocument.attributes(element)) {
      out.append(' ').append(name).append("=\"");
      escape(element.getAttribute(name), true);
      out.append('"');
    }
    if (element.getFirstChild() == null) {
      out.append("/>");
      return;
    }
    out.append('>');
    int inner = depth < 0 || hasText(element) ? -1 : depth + 1;
    for (Node child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
      newLine(inner);
      write(child, inner);
    }
    newLine(inner - 1);
    out.append("</").append(element.getTagName()).append('>');
  }

  private void newLine(int depth) {
    if (indent && depth >= 0) {
      out.append('\n').repeat("  ", depth);
    }
  }

  private static boolean hasText(Element element) {
    for (Node child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
      if (child instanceof Text || child instanceof EntityReference) {
        return true;
      }
    }
    return false;
  }

  private void escape(String text, boolean attribute) {
    text.codePoints()
        .forEach(c -> {
          switch (c) {
            case '<' -> out.append("&lt;");
            case '>' -> out.append("&gt;");
            case '&' -> out.append("&amp;");
            case '\r' -> out.append("&#13;");
            case '"' -> out.append(attribute ? "&quot;" : "\"");
            case '\n' -> out.append(attribute ? "&#10;" : "\n");
            case '\t' -> out.append(attribute ? "&#9;" : "\t");
            default -> {
              if (c < ' ' || c == 0xFFFE || c == 0xFFFF || (c >= 0xD800 && c < 0xE000)) {
                throw new IllegalArgumentException(
                    "XML cannot contain the character U+%04X.".formatted(c));
              }
              String character = Character.toString(c);
              out.append(c < 128 || encoder.canEncode(character) ? character : "&#" + c + ";");
            }
          }
        });
  }
}
