package dev.plumb.builtin.facts;

import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.Resource;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ChangesNothing;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads entries of the host's user, group and name databases as facts. */
public final class GetentModule
    implements TaskModule<GetentModule.Spec, List<String>>, ChangesNothing {

  record Spec(
      @Arg(
              doc = "The database: passwd, group, hosts, services or another that getent has.",
              example = "passwd")
          String database,
      @Arg(doc = "The entry to read. Default: all entries.", example = "root") Optional<String> key,
      @Arg(
              doc =
                  "The character between fields. Default: a colon for files of users, else spaces.",
              example = "':'")
          Optional<String> split,
      @Arg(doc = "The service of /etc/nsswitch.conf to ask.", example = "files")
          Optional<String> service,
      @Arg(doc = "Whether a missing entry is an error.", defaultValue = "true") boolean failKey) {

    Pattern separator() {
      boolean colons = List.of("passwd", "shadow", "group", "gshadow").contains(database);
      return split.isPresent()
          ? Pattern.compile(Pattern.quote(split.get()))
          : Pattern.compile(colons ? ":" : "\\s+");
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "getent",
            Spec.class,
            "Reads users, groups and names as facts: ansible_facts.getent_DATABASE maps each entry"
                + " to the list of its other fields.")
        .with(ModuleTrait.ADDS_FACTS);
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    // The databases of users and groups have other names than their resources.
    Optional<String> kind =
        switch (spec.database()) {
          case "passwd", "shadow" -> Optional.of(Resource.USER);
          case "group" -> Optional.of(Resource.GROUP);
          default -> Optional.empty();
        };
    return kind.flatMap(each -> spec.key().map(key -> Footprint.NONE.needs(Resource.of(each, key))))
        .orElse(Footprint.NONE);
  }

  @Override
  public Footprint footprint(Spec spec, List<String> found) {
    Footprint all = footprint(spec).storedIn(RemotePath.of("/etc/" + spec.database()));
    return switch (spec.database()) {
      case "passwd", "shadow" ->
          all.reads(
              spec.key()
                  .map(key -> Resource.of(Resource.USER, key))
                  .orElse(Resource.all(Resource.USER)));
      // A user's task changes the members.
      case "group" -> all.reads(Resource.all(Resource.GROUP)).reads(Resource.all(Resource.USER));
      default -> all;
    };
  }

  /** The lines of the entries; none if the key is missing. */
  @Override
  public Probe<List<String>> probe(Spec spec) {
    return Probe.of(
        new CommandBuilder("getent")
            .option("-s", spec.service())
            .add("--", spec.database())
            .addIf(spec.key().isPresent(), spec.key().orElse(""))
            .build(),
        answer ->
            answer.succeeded()
                ? Reading.of(answer.out().lines().toList())
                : answer.status() == 2 && answer.err().isBlank()
                    ? Reading.of(List.of())
                    : Reading.unreadable(
                        "getent could not read %s: %s"
                            .formatted(spec.database(), answer.err().strip())));
  }

  @Override
  public Plan<List<String>> plan(Spec spec, List<String> lines) {
    return lines.isEmpty() && spec.key().isPresent() && spec.failKey()
        ? Plan.blocked(
            "No such entry",
            "The database %s of the host has no entry %s. If it may be missing, set:\n    fail_key: false"
                .formatted(spec.database(), spec.key().get()))
        : Plan.inSync();
  }

  @Override
  public Map<String, Value> result(Spec spec, List<String> lines, List<Exec> ran) {
    return facts(spec, lines);
  }

  @Override
  public Map<String, Value> facts(Spec spec, List<String> lines) {
    Map<String, List<Value>> byKey = new LinkedHashMap<>();
    for (String line : lines) {
      List<String> fields =
          List.of(spec.separator().split(spec.split().isPresent() ? line : line.strip(), -1));
      byKey
          .computeIfAbsent(fields.getFirst(), _ -> new ArrayList<>())
          .add(Value.texts(fields.subList(1, fields.size())));
    }
    // As in Ansible, a key with several entries has a list of them.
    Map<String, Value> entries = new LinkedHashMap<>();
    byKey.forEach(
        (key, found) -> entries.put(key, found.size() == 1 ? found.getFirst() : Value.list(found)));
    if (lines.isEmpty()) {
      spec.key().ifPresent(key -> entries.put(key, Value.nothing()));
    }
    return Map.of(
        "ansible_facts", Value.map(Map.of("getent_" + spec.database(), Value.map(entries))));
  }
}
