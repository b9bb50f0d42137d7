package dev.plumb.builtin.xml;

import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Creates the child elements that a task describes, as YAML or XML. */
record ChildElements(XmlModule.Spec spec, XmlDocument document) {

  /** Replaces the elements and comments below an element; keeps them if they are the same. */
  void replace(Element parent, List<Value> wanted) {
    List<Node> old = new ArrayList<>();
    for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
      if (child.getNodeType() != Node.TEXT_NODE && child.getNodeType() != Node.CDATA_SECTION_NODE) {
        old.add(child);
      }
    }
    List<Element> created = create(parent, wanted);
    if (!texts(created).equals(texts(old))) {
      for (Node child : old) {
        if (child.getNextSibling() != null
            && child.getNextSibling().getNodeType() == Node.TEXT_NODE
            && child.getNextSibling().getNodeValue().isBlank()) {
          parent.removeChild(child.getNextSibling());
        }
        parent.removeChild(child);
      }
      created.forEach(parent::appendChild);
    }
  }

  private List<String> texts(List<? extends Node> nodes) {
    return nodes.stream().map(node -> XmlWriter.write(document, node)).toList();
  }

  /** Adds elements to each of the found ones, or beside the first or last one. */
  void add(List<Element> found, List<Value> wanted) {
    if (found.isEmpty()) {
      return;
    }
    if (!spec.insertbefore() && !spec.insertafter()) {
      found.forEach(parent -> create(parent, wanted).forEach(parent::appendChild));
      return;
    }
    Element beside = spec.insertbefore() ? found.getFirst() : found.getLast();
    if (!(beside.getParentNode() instanceof Element parent)) {
      throw new IllegalArgumentException("A document can have only one root element.");
    }
    Node next = beside;
    if (spec.insertafter()) {
      do {
        next = next.getNextSibling();
      } while (next != null && next.getNodeType() == Node.TEXT_NODE);
    }
    for (Element element : create(parent, wanted)) {
      parent.insertBefore(element, next);
    }
  }

  private List<Element> create(Element parent, List<Value> wanted) {
    return wanted.stream().map(child -> create(parent, child)).toList();
  }

  private Element create(Element parent, Value child) {
    if (spec.inputType() == XmlModule.InputType.XML) {
      Element element = document.element(child.toString());
      if (element.hasAttribute("xmlns")
          && parent.isDefaultNamespace(element.getAttribute("xmlns"))) {
        element.removeAttribute("xmlns");
      }
      return element;
    }
    if (!(child instanceof Value.Entries entries)) {
      return named(parent, child.toString());
    }
    if (entries.map().size() != 1) {
      throw new IllegalArgumentException(
          "A child must be a name, or a mapping of one name to its text or attributes, but is %s."
              .formatted(child));
    }
    Map.Entry<String, Value> only = entries.map().entrySet().iterator().next();
    Element element = named(parent, only.getKey());
    switch (only.getValue()) {
      case Value.Null _ -> {}
      case Value.Entries attributes -> {
        for (Map.Entry<String, Value> attribute : attributes.map().entrySet()) {
          if (!attribute.getKey().equals("_")) {
            XmlDocument.set(
                element, Optional.empty(), attribute.getKey(), attribute.getValue().toString());
          } else if (attribute.getValue() instanceof Value.Items(List<Value> inner, var _)) {
            create(element, inner).forEach(element::appendChild);
          } else {
            throw new IllegalArgumentException(
                "The children of <%s> under \"_\" must be a list.".formatted(only.getKey()));
          }
        }
      }
      case Value text -> XmlEdit.setText(element, text.toString());
    }
    return element;
  }

  /** Appends a new element to another one. */
  Element append(Element parent, String name) {
    Element element = named(parent, name);
    parent.appendChild(element);
    return element;
  }

  private Element named(Element parent, String name) {
    XmlName known = XmlName.ofElement(parent, name, spec.selector());
    Element element =
        document.dom().createElementNS(known.namespace().orElse(null), known.qualified());
    known.declare(element);
    return element;
  }
}
