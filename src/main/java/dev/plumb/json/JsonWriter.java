package dev.plumb.json;

import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.io.StringWriter;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;

/** Writes a value as JSON, keys in the order of the mapping. */
public final class JsonWriter {

  private JsonWriter() {}

  /**
   * Writes a value on one line.
   *
   * @throws UnknownValueException when a part of the value is unknown
   */
  public static String write(Value value) {
    return write(value, null, false);
  }

  /**
   * Writes a value as an indented file.
   *
   * @throws UnknownValueException when a part of the value is unknown
   */
  public static String pretty(Value value) {
    Separators separators =
        Separators.createDefaultInstance()
            .withObjectNameValueSpacing(Separators.Spacing.AFTER)
            .withObjectEmptySeparator("")
            .withArrayEmptySeparator("");
    return write(
            value,
            new DefaultPrettyPrinter(separators)
                .withObjectIndenter(new DefaultIndenter("  ", "\n"))
                .withArrayIndenter(DefaultPrettyPrinter.NopIndenter.instance()),
            false)
        + "\n";
  }

  /**
   * Writes a value for people: indented, without a final newline, unknown parts as null, and
   * without texts whose names are those of secrets.
   */
  public static String readable(Value value) {
    return write(value, new DefaultPrettyPrinter(), true);
  }

  /** As {@link #readable}, with all texts, for a value without unknown parts. */
  public static String indented(Value value) {
    return write(value, new DefaultPrettyPrinter(), false);
  }

  /** Writes texts and numbers as they are, and lists and mappings for people. */
  public static String text(Value value) {
    return value instanceof Value.Items || value instanceof Value.Entries
        ? readable(value)
        : value.toString();
  }

  /** Returns one line as Python's {@code json.dumps} writes it: in ASCII, with spaces. */
  public static String likePython(Value value) {
    return switch (value) {
      case Value.Items items ->
          items.list().stream()
              .map(JsonWriter::likePython)
              .collect(Collectors.joining(", ", "[", "]"));
      case Value.Entries entries ->
          entries.map().entrySet().stream()
              .map(entry ->
                  likePython(Value.text(entry.getKey())) + ": " + likePython(entry.getValue()))
              .collect(Collectors.joining(", ", "{", "}"));
      default ->
          write(value)
              .chars()
              .mapToObj(c -> c < 128 ? Character.toString(c) : "\\u%04x".formatted(c))
              .collect(Collectors.joining());
    };
  }

  private static String write(Value value, @Nullable PrettyPrinter printer, boolean partly) {
    StringWriter text = new StringWriter();
    ObjectWriteContext layout =
        new ObjectWriteContext.Base() {
          @Override
          public @Nullable PrettyPrinter getPrettyPrinter() {
            return printer;
          }
        };
    try (JsonGenerator json = Jackson.newFactory().createGenerator(layout, text)) {
      write(json, value, partly);
    }
    return text.toString();
  }

  private static void write(JsonGenerator json, Value value, boolean partly) {
    switch (value) {
      case Value.Text text -> json.writeString(text.text());
      case Value.Num number -> json.writeNumber(number.toString());
      case Value.Bool bool -> json.writeBoolean(bool.truth());
      case Value.Null _ -> json.writeNull();
      case Value.Items items -> {
        json.writeStartArray();
        for (Value item : items.list()) {
          write(json, item, partly);
        }
        json.writeEndArray();
      }
      case Value.Entries entries -> {
        json.writeStartObject();
        for (Map.Entry<String, Value> entry : entries.map().entrySet()) {
          json.writeName(entry.getKey());
          boolean secret = partly && Redaction.isSecret(entry.getKey(), entry.getValue());
          write(json, secret ? Value.text(Secret.MASK) : entry.getValue(), partly);
        }
        json.writeEndObject();
      }
      case Value.Unknown unknown -> {
        if (!partly) {
          throw new UnknownValueException(unknown.why());
        }
        json.writeNull();
      }
    }
  }
}
