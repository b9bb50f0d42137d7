package dev.plumb.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * The structure of a YAML document with the offsets of its parts, for changes that keep the rest of
 * the text.
 *
 * @param text the value of a scalar
 * @param style {@code '}, {@code "}, {@code |}, {@code >}, or a space for a plain scalar
 * @param start the offset of the first character
 * @param end the offset after the last character
 * @param flow whether a collection is in brackets or braces
 * @param local whether it has a tag such as {@code !vault}
 */
public record YamlOutline(
    Kind kind,
    String text,
    char style,
    int start,
    int end,
    boolean flow,
    boolean local,
    List<YamlOutline> items,
    List<Entry> entries) {

  /** The kinds of YAML's nodes. */
  public enum Kind {
    SCALAR,
    LIST,
    MAPPING
  }

  /** An entry of a mapping. */
  public record Entry(YamlOutline key, YamlOutline value) {}

  /**
   * Reads the documents of a text.
   *
   * @throws IllegalArgumentException with what the parser reports if it is not YAML
   */
  public static List<YamlOutline> of(String text) {
    LoaderOptions options = new LoaderOptions();
    List<YamlOutline> documents = new ArrayList<>();
    try {
      org.yaml.snakeyaml.composer.Composer composer =
          new org.yaml.snakeyaml.composer.Composer(
              new ParserImpl(new YamlScanner(text)), new Resolver(), options);
      while (composer.checkNode()) {
        documents.add(of(composer.getNode()));
      }
    } catch (YAMLException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    return documents;
  }

  private static YamlOutline of(Node node) {
    boolean local = node.getTag().getValue().startsWith("!") && !node.getTag().equals(Tag.MERGE);
    int start = node.getStartMark().getIndex();
    int end = node.getEndMark().getIndex();
    return switch (node) {
      case ScalarNode scalar ->
          new YamlOutline(
              Kind.SCALAR,
              scalar.getValue(),
              Optional.ofNullable(scalar.getScalarStyle().getChar()).orElse(' '),
              start,
              end,
              false,
              local,
              List.of(),
              List.of());
      case SequenceNode list ->
          new YamlOutline(
              Kind.LIST,
              "",
              ' ',
              start,
              end,
              list.getFlowStyle() == FlowStyle.FLOW,
              local,
              list.getValue().stream().map(item -> of(item)).toList(),
              List.of());
      case MappingNode mapping ->
          new YamlOutline(
              Kind.MAPPING,
              "",
              ' ',
              start,
              end,
              mapping.getFlowStyle() == FlowStyle.FLOW,
              local,
              List.of(),
              mapping.getValue().stream().map(entry -> entry(entry)).toList());
      default -> throw new IllegalArgumentException("There is an unknown kind of node.");
    };
  }

  private static Entry entry(NodeTuple entry) {
    return new Entry(of(entry.getKeyNode()), of(entry.getValueNode()));
  }

  /** Returns the value of a key. */
  public Optional<YamlOutline> get(String key) {
    return entries.stream()
        .filter(entry -> entry.key().text().equals(key))
        .map(Entry::value)
        .findFirst();
  }
}
