package dev.plumb.playbook.yaml;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.emitter.Emitter;
import org.yaml.snakeyaml.events.DocumentEndEvent;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.ImplicitTuple;
import org.yaml.snakeyaml.events.MappingEndEvent;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceEndEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.events.StreamEndEvent;
import org.yaml.snakeyaml.events.StreamStartEvent;

/** Writes YAML as Python's {@code yaml.dump} does, with all options of its layout. */
public final class YamlEmitter {

  /**
   * The options of {@code yaml.dump}.
   *
   * @param width negative for no limit
   * @param flow whether collections are in brackets; by default those without other collections
   * @param style the character that begins each scalar, or an empty string
   */
  public record Layout(
      int indent,
      int width,
      Optional<Boolean> flow,
      String style,
      boolean start,
      boolean end,
      boolean canonical) {}

  /**
   * A scalar that is not a string.
   *
   * @param type the last part of its tag: {@code int}
   */
  public record Typed(String type, String text) {}

  /** What PyYAML would not read as a string. */
  private static final Pattern OTHER_TYPE =
      Pattern.compile(
          "|~|null|Null|NULL|=|<<|yes|Yes|YES|no|No|NO|true|True|TRUE|false|False|FALSE|on|On|ON|off|Off|OFF"
              + "|[-+]?(?:0b[01_]+|0[0-7_]*|0x[\\p{XDigit}_]+|[1-9][\\d_]*(?::[0-5]?\\d)*+)"
              + "|[-+]?\\d[\\d_]*(?:\\.[\\d_]*(?:[eE][-+]\\d+)?|(?::[0-5]?\\d)++\\.[\\d_]*)"
              + "|\\.\\d[\\d_]*(?:[eE][-+]\\d+)?|[-+]?\\.(?:inf|Inf|INF)|\\.(?:nan|NaN|NAN)"
              + "|\\d{4}-\\d\\d-\\d\\d"
              + "|\\d{4}-\\d\\d?-\\d\\d?(?:[Tt]|[ \\t]+)\\d\\d?:\\d\\d:\\d\\d(?:\\.\\d*)?(?:[ \\t]*(?:Z|[-+]\\d\\d?(?::\\d\\d)?))?");

  private final Emitter emitter;
  private final Layout layout;

  private YamlEmitter(Emitter emitter, Layout layout) {
    this.emitter = emitter;
    this.layout = layout;
  }

  /**
   * @param node a string, a {@link Typed}, or a list or mapping of nodes
   */
  public static String write(Object node, Layout layout) {
    DumperOptions options = new DumperOptions();
    options.setIndent(layout.indent() < 2 || layout.indent() > 9 ? 2 : layout.indent());
    options.setWidth(layout.width() < 0 ? Integer.MAX_VALUE : layout.width());
    options.setCanonical(layout.canonical());
    StringWriter text = new StringWriter();
    Emitter emitter = new Emitter(text, options);
    try {
      emitter.emit(new StreamStartEvent(null, null));
      emitter.emit(new DocumentStartEvent(null, null, layout.start(), null, null));
      new YamlEmitter(emitter, layout).emit(node);
      emitter.emit(new DocumentEndEvent(null, null, layout.end()));
      emitter.emit(new StreamEndEvent(null, null));
    } catch (IOException e) {
      throw new UncheckedIOException("Memory cannot fail. This is a bug in plumb.", e);
    }
    return text.toString();
  }

  private void emit(Object node) throws IOException {
    switch (node) {
      case List<?> list -> {
        emitter.emit(
            new SequenceStartEvent(null, ScalarResolver.TAG + "seq", true, null, null, flow(list)));
        for (Object item : list) {
          emit(item);
        }
        emitter.emit(new SequenceEndEvent(null, null));
      }
      case Map<?, ?> map -> {
        emitter.emit(
            new MappingStartEvent(
                null, ScalarResolver.TAG + "map", true, null, null, flow(map.values())));
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          emit(entry.getKey());
          emit(entry.getValue());
        }
        emitter.emit(new MappingEndEvent(null, null));
      }
      case Typed(String type, String text) -> scalar(type, text, new ImplicitTuple(true, false));
      default ->
          scalar(
              "str",
              node.toString(),
              new ImplicitTuple(!OTHER_TYPE.matcher(node.toString()).matches(), true));
    }
  }

  private void scalar(String type, String text, ImplicitTuple implicit) throws IOException {
    ScalarStyle style =
        switch (layout.style()) {
          case "\"" -> ScalarStyle.DOUBLE_QUOTED;
          case "'" -> ScalarStyle.SINGLE_QUOTED;
          case "|" -> ScalarStyle.LITERAL;
          case ">" -> ScalarStyle.FOLDED;
          default -> ScalarStyle.PLAIN;
        };
    emitter.emit(
        new ScalarEvent(null, ScalarResolver.TAG + type, implicit, text, null, null, style));
  }

  private FlowStyle flow(Collection<?> items) {
    boolean plain =
        layout.style().isEmpty()
            && items.stream()
                .noneMatch(item -> item instanceof List<?> || item instanceof Map<?, ?>);
    return layout.flow().orElse(plain) ? FlowStyle.FLOW : FlowStyle.BLOCK;
  }
}
