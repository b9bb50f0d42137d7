package dev.plumb.json;

import dev.plumb.diagnostic.Place;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;

/** Reads JSON from programs and servers. */
public final class JsonReader {

  private JsonReader() {}

  /** Reads a single JSON value; empty if the text is invalid. Its texts are never templates. */
  public static Optional<Value> read(String text) {
    try (JsonParser parser = Jackson.newFactory().createParser(ObjectReadContext.empty(), text)) {
      JsonToken first = parser.nextToken();
      if (first == null) {
        return Optional.empty();
      }
      Value value = value(parser, first);
      return parser.nextToken() == null ? Optional.of(value) : Optional.empty();
    } catch (JacksonException e) {
      // Invalid JSON is a possible answer; the caller decides how to treat it.
      return Optional.empty();
    }
  }

  /** As {@link #read}; also empty if the value is no mapping. */
  public static Optional<Value.Entries> readObject(String text) {
    return read(text)
        .flatMap(v -> v instanceof Value.Entries object ? Optional.of(object) : Optional.empty());
  }

  private static Value value(JsonParser parser, JsonToken token) {
    return switch (token) {
      case START_OBJECT -> object(parser);
      case START_ARRAY -> array(parser);
      case VALUE_STRING -> Value.text(parser.getString());
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser);
      case VALUE_TRUE -> Value.bool(true);
      case VALUE_FALSE -> Value.bool(false);
      case VALUE_NULL -> Value.nothing();
      case END_OBJECT, END_ARRAY, PROPERTY_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
          throw new StreamReadException(parser, "unexpected " + token);
    };
  }

  /** A number with billions of digits is written in a few characters; it stays a text. */
  private static Value number(JsonParser parser) {
    String text = parser.getString();
    int exponent = Math.max(text.indexOf('e'), text.indexOf('E'));
    return exponent >= 0 && !text.substring(exponent + 1).matches("[-+]?0*\\d{1,4}")
        ? Value.text(text)
        : new Value.Num(parser.getDecimalValue(), Place.NONE);
  }

  private static Value object(JsonParser parser) {
    Map<String, Value> map = new LinkedHashMap<>();
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String key = parser.currentName();
      map.put(key, value(parser, parser.nextToken()));
    }
    return Value.map(map);
  }

  private static Value array(JsonParser parser) {
    List<Value> list = new ArrayList<>();
    for (JsonToken token = parser.nextToken();
        token != JsonToken.END_ARRAY;
        token = parser.nextToken()) {
      list.add(value(parser, token));
    }
    return Value.list(list);
  }
}
