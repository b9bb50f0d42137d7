package dev.plumb.builtin.xml;

import java.util.Optional;
import javax.xml.XMLConstants;
import org.w3c.dom.Element;

/**
 * The name of a new element or attribute, in the words of the place where it is added.
 *
 * @param namespace its URI, if any
 * @param qualified with the prefix that the namespace has there
 * @param declared whether the namespace has that prefix already
 */
record XmlName(Optional<String> namespace, String qualified, boolean declared) {

  static XmlName ofElement(Element parent, String name, Selector selector) {
    return of(parent, name, selector, parent.isDefaultNamespace(uri(name, selector).orElse(null)));
  }

  static XmlName ofAttribute(Element element, String name, Selector selector) {
    return of(element, name, selector, false);
  }

  /**
   * @param name a local name, {@code prefix:name} or {@code {uri}name}
   */
  private static XmlName of(
      Element place, String name, Selector selector, boolean inDefaultNamespace) {
    Optional<String> uri = uri(name, selector);
    String local = name.substring(Math.max(name.indexOf(':'), name.indexOf('}')) + 1);
    if (name.startsWith("{")) {
      local = name.substring(name.indexOf('}') + 1);
    }
    if (uri.isEmpty() || inDefaultNamespace) {
      return new XmlName(uri, local, true);
    }
    String known = place.lookupPrefix(uri.get());
    if (known != null) {
      return new XmlName(uri, known + ":" + local, true);
    }
    String wanted = name.startsWith("{") ? "ns" : name.substring(0, name.indexOf(':'));
    String prefix = wanted;
    for (int i = 0; place.lookupNamespaceURI(prefix) != null; i++) {
      prefix = wanted + i;
    }
    return new XmlName(uri, prefix + ":" + local, false);
  }

  private static Optional<String> uri(String name, Selector selector) {
    if (name.startsWith("{") && name.contains("}")) {
      return Optional.of(name.substring(1, name.indexOf('}'))).filter(uri -> !uri.isEmpty());
    }
    int colon = name.indexOf(':');
    if (colon < 0) {
      return Optional.empty();
    }
    String uri = selector.getNamespaceURI(name.substring(0, colon));
    if (uri.isEmpty()) {
      throw new IllegalArgumentException(
          "The argument \"namespaces\" must have the prefix of \"%s\".".formatted(name));
    }
    return Optional.of(uri);
  }

  /** Declares the namespace at an element, unless it is known there. */
  void declare(Element element) {
    if (!declared) {
      XmlDocument.set(
          element,
          Optional.of(XMLConstants.XMLNS_ATTRIBUTE_NS_URI),
          "xmlns:" + qualified.substring(0, qualified.indexOf(':')),
          namespace.orElseThrow());
    }
  }
}
