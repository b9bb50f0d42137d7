package dev.plumb.fleet.relay;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A request or a reply: a JSON object, and bytes of a process. */
record RelayMessage(Value.Entries fields, Bytes data) {

  /** The most bytes of a process in one message; brokers accept 1 MiB by default. */
  static final int MAX_DATA = 128 * 1024;

  static RelayMessage of(Object... namesAndValues) {
    return new RelayMessage(Value.object(namesAndValues), Bytes.EMPTY);
  }

  /** Returns a reply for which {@link #orThrow} throws an {@link UnreachableException}. */
  static RelayMessage unreachable(Diagnostic reason) {
    return of("unreachable", reason.summary(), "detail", reason.detail());
  }

  /** Returns a reply for which {@link #orThrow} throws an {@link IOException}. */
  static RelayMessage failed(String reason) {
    return of("failed", reason);
  }

  RelayMessage orThrow() throws IOException {
    if (has("unreachable")) {
      throw new UnreachableException(Diagnostic.error(text("unreachable"), text("detail")));
    }
    if (has("failed")) {
      throw new IOException(text("failed"));
    }
    return this;
  }

  RelayMessage withData(byte[] bytes) {
    return new RelayMessage(fields, Bytes.of(bytes));
  }

  RelayMessage with(String name, Object value) {
    return new RelayMessage(fields.overriddenBy(Value.object(name, value)), data);
  }

  boolean has(String name) {
    return find(name).isPresent();
  }

  Optional<String> find(String name) {
    return fields.get(name).filter(value -> !(value instanceof Value.Null)).map(Value::toString);
  }

  /** Returns a field, or an empty text. */
  String text(String name) {
    return find(name).orElse("");
  }

  List<String> texts(String name) {
    return list(name).map(Value::toString).toList();
  }

  List<RelayMessage> objects(String name) {
    return list(name).map(each -> new RelayMessage((Value.Entries) each, Bytes.EMPTY)).toList();
  }

  private Stream<Value> list(String name) {
    return fields.get(name).stream().flatMap(list -> ((Value.Items) list).list().stream());
  }

  byte[] encode() {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.writeBytes((JsonWriter.write(fields) + "\0").getBytes(StandardCharsets.UTF_8));
    all.writeBytes(data.toArray());
    return all.toByteArray();
  }

  /** Returns nothing if {@link #encode} did not write the bytes. */
  static Optional<RelayMessage> decode(byte[] all) {
    for (int end = 0; end < all.length; end++) {
      if (all[end] == 0) {
        Bytes data = Bytes.of(Arrays.copyOfRange(all, end + 1, all.length));
        return JsonReader.readObject(new String(all, 0, end, StandardCharsets.UTF_8))
            .map(fields -> new RelayMessage(fields, data));
      }
    }
    return Optional.empty();
  }
}
