package dev.plumb.yaml;

import dev.plumb.value.Value;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;

/**
 * Writes a value as YAML with the indentation, quotes and line breaks of PyYAML, keys sorted.
 * SnakeYAML is a port of PyYAML, but some strings get other quotes than in Ansible.
 */
public final class PythonYaml {

  private PythonYaml() {}

  /**
   * @param indent the number of spaces for each level of mappings
   * @param width the number of columns after which a text continues in the next line
   */
  public static String write(Value value, int indent, int width) {
    DumperOptions options = new DumperOptions();
    options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    options.setIndent(indent);
    options.setWidth(width);
    return new Yaml(new TextRepresenter(options), options).dump(plain(value));
  }

  /** SnakeYAML writes texts of several lines after a vertical bar, PyYAML in quotation marks. */
  private static final class TextRepresenter extends Representer {
    TextRepresenter(DumperOptions options) {
      super(options);
      representers.put(
          String.class,
          text ->
              representScalar(
                  Tag.STR,
                  String.valueOf(text),
                  String.valueOf(text).contains("\n")
                      ? DumperOptions.ScalarStyle.SINGLE_QUOTED
                      : DumperOptions.ScalarStyle.PLAIN));
    }
  }

  private static @Nullable Object plain(Value value) {
    return switch (value) {
      case Value.Text text -> text.text();
      case Value.Num number -> number.exact();
      case Value.Bool bool -> bool.truth();
      case Value.Null _, Value.Unknown _ -> null;
      case Value.Items items -> items.list().stream().map(PythonYaml::plain).toList();
      case Value.Entries entries -> {
        Map<String, @Nullable Object> sorted = new TreeMap<>();
        entries.map().forEach((key, item) -> sorted.put(key, plain(item)));
        yield sorted;
      }
    };
  }
}
