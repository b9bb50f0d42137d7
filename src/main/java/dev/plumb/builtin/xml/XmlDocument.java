package dev.plumb.builtin.xml;

import dev.plumb.value.Bytes;
import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.Text;

/**
 * An XML document as a tree that also has what DOM loses: the order of attributes, the document
 * type and references to entities. External entities and document types are never loaded.
 *
 * @param declaration the XML declaration that {@link XmlWriter} writes
 * @param doctype the document type as written, if any
 */
record XmlDocument(
    Document dom, Charset charset, String declaration, Optional<Doctype> doctype, boolean crlf) {

  /**
   * A document type.
   *
   * @param nodesBefore the number of comments and instructions before it
   */
  record Doctype(String text, int nodesBefore) {}

  /** The key of {@link Node#getUserData} for the names of an element's attributes, in order. */
  private static final String ORDER = "order";

  /** How texts are read. */
  enum Texts {
    AS_WRITTEN,
    /** Without the white space that only indents elements. */
    WITHOUT_INDENTATION
  }

  /**
   * Parses a document.
   *
   * @param keepCdata whether sections of CDATA stay, instead of becoming texts
   * @throws IllegalArgumentException if it is not well-formed
   */
  static XmlDocument parse(Bytes bytes, Texts texts, boolean keepCdata) {
    try {
      XMLStreamReader reader = reader(bytes);
      Document dom =
          DocumentBuilderFactory.newDefaultNSInstance().newDocumentBuilder().newDocument();
      String encoding =
          Optional.ofNullable(reader.getCharacterEncodingScheme())
              .or(() -> Optional.ofNullable(reader.getEncoding()))
              .orElse("UTF-8");
      String declaration =
          "<?xml version='%s' encoding='%s'%s?>"
              .formatted(
                  Optional.ofNullable(reader.getVersion()).orElse("1.0"),
                  encoding,
                  reader.standaloneSet()
                      ? " standalone='%s'".formatted(reader.isStandalone() ? "yes" : "no")
                      : "");
      String source = new String(bytes.toArray(), Charset.forName(encoding));
      Optional<Doctype> doctype = new Builder(reader, texts, keepCdata).build(dom);
      return new XmlDocument(
          dom,
          Charset.forName(encoding),
          declaration,
          doctype,
          source.contains("\r\n") && source.replace("\r\n", "").indexOf('\n') < 0);
    } catch (XMLStreamException e) {
      throw new IllegalArgumentException(
          "line %d, column %d: %s"
              .formatted(
                  e.getLocation().getLineNumber(),
                  e.getLocation().getColumnNumber(),
                  String.valueOf(e.getMessage()).replaceFirst("(?s).*\nMessage: ", "")),
          e);
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Parses an element for this document, which is not yet a part of it. */
  Element element(String xml) {
    try {
      Element parent = dom.createElement("parent");
      new Builder(reader(Bytes.utf8(xml)), Texts.AS_WRITTEN, true).build(parent);
      for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
        if (node instanceof Element element) {
          parent.removeChild(element);
          return element;
        }
      }
      throw new IllegalArgumentException("There is no element in: " + xml);
    } catch (XMLStreamException e) {
      throw new IllegalArgumentException("This is not an element: " + xml, e);
    }
  }

  private static XMLStreamReader reader(Bytes bytes) throws XMLStreamException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    factory.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
    factory.setProperty("http://java.sun.com/xml/stream/properties/ignore-external-dtd", true);
    factory.setProperty("http://java.sun.com/xml/stream/properties/report-cdata-event", true);
    return factory.createXMLStreamReader(new ByteArrayInputStream(bytes.toArray()));
  }

  /** Returns the names of an element's attributes in the order in which they were written. */
  static List<String> attributes(Element element) {
    List<String> names = new ArrayList<>();
    if (element.getUserData(ORDER) instanceof List<?> order) {
      order.forEach(name -> names.add(name.toString()));
    }
    names.removeIf(name -> !element.hasAttribute(name));
    return names;
  }

  /** Sets an attribute; a new one follows the others. */
  static void set(Element element, Optional<String> namespace, String name, String value) {
    List<String> names = attributes(element);
    if (!names.contains(name)) {
      names.add(name);
      element.setUserData(ORDER, names, null);
    }
    element.setAttributeNS(namespace.orElse(null), name, value);
  }

  /** Makes a tree from what a reader reports. */
  private record Builder(
      XMLStreamReader reader, Texts texts, boolean keepCdata, StringBuilder pending) {

    Builder(XMLStreamReader reader, Texts texts, boolean keepCdata) {
      this(reader, texts, keepCdata, new StringBuilder());
    }

    /** Adds everything to a node; returns the document type. */
    Optional<Doctype> build(Node parent) throws XMLStreamException {
      Document dom = parent instanceof Document document ? document : parent.getOwnerDocument();
      Optional<Doctype> doctype = Optional.empty();
      Node open = parent;
      while (reader.hasNext()) {
        int event = reader.next();
        if (event == XMLStreamConstants.CHARACTERS
            || event == XMLStreamConstants.SPACE
            || (event == XMLStreamConstants.CDATA && !keepCdata)) {
          pending.append(reader.getText());
          continue;
        }
        addText(dom, open, event == XMLStreamConstants.END_ELEMENT);
        switch (event) {
          case XMLStreamConstants.START_ELEMENT -> open = open.appendChild(element(dom));
          case XMLStreamConstants.END_ELEMENT -> open = open.getParentNode();
          case XMLStreamConstants.CDATA ->
              open.appendChild(dom.createCDATASection(reader.getText()));
          case XMLStreamConstants.COMMENT -> open.appendChild(dom.createComment(reader.getText()));
          case XMLStreamConstants.PROCESSING_INSTRUCTION ->
              open.appendChild(
                  dom.createProcessingInstruction(
                      reader.getPITarget(), Optional.ofNullable(reader.getPIData()).orElse("")));
          case XMLStreamConstants.ENTITY_REFERENCE ->
              open.appendChild(dom.createEntityReference(reader.getLocalName()));
          case XMLStreamConstants.DTD ->
              doctype =
                  Optional.of(new Doctype(reader.getText(), open.getChildNodes().getLength()));
          default -> {}
        }
      }
      return doctype;
    }

    /** White space beside a text is a part of it, and so is that of an element without children. */
    private void addText(Document dom, Node open, boolean atEnd) {
      boolean indents =
          texts == Texts.WITHOUT_INDENTATION
              && pending.toString().isBlank()
              && !(atEnd && open.getFirstChild() == null)
              && !(open.getFirstChild() instanceof Text)
              && !(open.getLastChild() instanceof Text);
      if (!pending.isEmpty() && !indents && open instanceof Element) {
        open.appendChild(dom.createTextNode(pending.toString()));
      }
      pending.setLength(0);
    }

    private Element element(Document dom) {
      Element element =
          dom.createElementNS(
              reader.getNamespaceURI(), name(reader.getPrefix(), reader.getLocalName()));
      for (int i = 0; i < reader.getNamespaceCount(); i++) {
        String prefix = reader.getNamespacePrefix(i);
        set(
            element,
            Optional.of(XMLConstants.XMLNS_ATTRIBUTE_NS_URI),
            prefix == null ? "xmlns" : "xmlns:" + prefix,
            Optional.ofNullable(reader.getNamespaceURI(i)).orElse(""));
      }
      for (int i = 0; i < reader.getAttributeCount(); i++) {
        // The document type adds attributes that the document does not have.
        if (reader.isAttributeSpecified(i)) {
          set(
              element,
              Optional.ofNullable(reader.getAttributeNamespace(i)).filter(uri -> !uri.isEmpty()),
              name(reader.getAttributePrefix(i), reader.getAttributeLocalName(i)),
              reader.getAttributeValue(i));
        }
      }
      return element;
    }

    private static String name(@Nullable String prefix, String localName) {
      return prefix == null || prefix.isEmpty() ? localName : prefix + ":" + localName;
    }
  }
}
