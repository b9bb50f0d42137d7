package dev.plumb.project.ansible;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.project.inventory.FactCache;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ansible's fact cache {@code jsonfile}: a file for each host. Since Ansible 2.19, its name has a
 * version and its content is wrapped.
 *
 * @param oldest files that were written earlier have expired
 */
record JsonFactCache(Path directory, String prefix, Instant oldest) implements FactCache {
  private static final String PAYLOAD = "__payload__";

  private Path file(String version, HostName host) {
    return directory.resolve(prefix + version + host.value().replace('/', '_'));
  }

  @Override
  public Map<String, Value> read(HostName host) {
    Optional<Path> file =
        Stream.of(file("s1_", host), file("", host))
            .filter(this::isValid)
            .max(Comparator.comparingLong(each -> each.toFile().lastModified()));
    if (file.isEmpty()) {
      return Map.of();
    }
    Value.Entries stored =
        JsonReader.readObject(SourceFiles.text(file.get()))
            .flatMap(outer ->
                outer
                    .get(PAYLOAD)
                    .map(inner -> JsonReader.readObject(inner.toString()))
                    .orElse(Optional.of(outer)))
            .orElseThrow(() ->
                new BadInputException(
                    "Invalid fact cache",
                    file.get() + " has no facts in JSON. Remove it, or use --flush-cache."));
    Map<String, Value> facts = PluginModule.safeFacts(stored);
    facts.keySet().removeIf(name -> name.startsWith("_ansible"));
    facts.replaceAll((_, value) -> withoutTags(value));
    return facts;
  }

  /** The directory is often /tmp, where anybody can plant a file. */
  private boolean isValid(Path file) {
    try {
      return Files.getLastModifiedTime(file).toInstant().isAfter(oldest)
          && Files.getOwner(file, LinkOption.NOFOLLOW_LINKS)
              .getName()
              .equals(System.getProperty("user.name"));
    } catch (IOException _) {
      return false;
    }
  }

  /** Ansible stores the origin of a value around it. */
  private static Value withoutTags(Value value) {
    if (value instanceof Value.Items items) {
      return Value.list(items.list().stream().map(JsonFactCache::withoutTags).toList());
    }
    if (!(value instanceof Value.Entries entries)) {
      return value;
    }
    Map<String, Value> plain = new LinkedHashMap<>(entries.map());
    plain.replaceAll((_, each) -> withoutTags(each));
    return plain.containsKey("__ansible_type")
        ? plain.getOrDefault("value", plain.getOrDefault("iso8601", value))
        : Value.map(plain);
  }

  @Override
  public void write(HostName host, Map<String, Value> facts) throws IOException {
    // An empty entry also hides the file of an older Ansible.
    Path staged = Files.createTempFile(Files.createDirectories(directory), ".plumb", "");
    try {
      Files.write(
          staged,
          Bytes.utf8(JsonWriter.write(Value.object(PAYLOAD, JsonWriter.write(Value.map(facts)))))
              .toArray());
      Files.move(staged, file("s1_", host), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(staged);
    }
  }

  @Override
  public boolean isFlushed() {
    return oldest.equals(Instant.MAX);
  }
}
