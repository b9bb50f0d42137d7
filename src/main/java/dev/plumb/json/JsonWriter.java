package dev.plumb.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.PrettyPrinter;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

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
            .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
            .withObjectEmptySeparator("")
            .withArrayEmptySeparator("");
    return write(
            value,
            new DefaultPrettyPrinter(separators)
                .withObjectIndenter(new DefaultIndenter("  ", "\n"))
                .withArrayIndenter(DefaultPrettyPrinter.NopIndenter.instance),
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
              .map(
                  entry ->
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
    try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
      if (printer != null) {
        json.setPrettyPrinter(printer);
      }
      write(json, value, partly);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  private static void write(JsonGenerator json, Value value, boolean partly) throws IOException {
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
          json.writeFieldName(entry.getKey());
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
