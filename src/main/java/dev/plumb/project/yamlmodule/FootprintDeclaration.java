package dev.plumb.project.yamlmodule;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@code footprint} of a module file: the paths and resources that its tasks use. */
record FootprintDeclaration(List<Entry> entries) {

  private static final String RESOURCE = "resource";
  private static final String OBSERVES = "observes";
  private static final String INSTALLS = "installs_packages";

  private static final List<String> ACCESSES =
      Stream.of(PathUse.Access.values()).map(FootprintDeclaration::key).toList();
  private static final List<String> KINDS =
      Stream.concat(ACCESSES.stream(), Stream.of(RESOURCE, OBSERVES, INSTALLS)).toList();
  private static final List<String> KEYS =
      Stream.concat(KINDS.stream(), Stream.of("when", "tree", "to", "name", "state", "settings"))
          .toList();

  private static final Map<String, ResourceUse.Access> STATES =
      Map.of(
          "present",
          ResourceUse.Access.KEEPS,
          "absent",
          ResourceUse.Access.REMOVES,
          "needed",
          ResourceUse.Access.NEEDS,
          "affected",
          ResourceUse.Access.AFFECTS);

  /** One item of the list, which counts only if its condition is true. */
  record Entry(Optional<Value> when, Use use) {}

  /** What an item declares. */
  sealed interface Use {
    record OfPath(PathUse.Access access, Value path, boolean tree, Optional<Value> target)
        implements Use {}

    record OfResource(String kind, Value name, Value state, Map<String, Value> settings)
        implements Use {}

    record Observed(String kind, Value names) implements Use {}

    record Installs() implements Use {}
  }

  private static String key(PathUse.Access access) {
    return access.name().toLowerCase(Locale.ROOT);
  }

  /** Reads the footprint; empty if the file declares none. */
  static Optional<FootprintDeclaration> read(ModuleFields file) {
    List<Entry> entries = new ArrayList<>();
    for (Value item : file.list("footprint")) {
      file.inner(item, "An item of \"footprint\"", KEYS)
          .ifPresent(fields -> {
            Optional<Value> when = fields.expression("when");
            Map<String, Value> rest = new LinkedHashMap<>(fields.entries().map());
            rest.remove("when");
            fields.checkTemplates(Value.map(rest));
            use(fields).ifPresent(use -> entries.add(new Entry(when, use)));
          });
    }
    return file.value("footprint").map(_ -> new FootprintDeclaration(entries));
  }

  private static Optional<Use> use(ModuleFields fields) {
    String kind = fields.one(KINDS);
    return switch (kind) {
      case "" -> Optional.empty();
      case INSTALLS ->
          fields.onlyWith(kind, "when").flag(kind, false)
              ? Optional.of(new Use.Installs())
              : Optional.empty();
      case OBSERVES ->
          fields
              .onlyWith(kind, "when", "name")
              .scalar(kind)
              .map(written ->
                  new Use.Observed(
                      written.toString(), fields.value("name").orElse(Value.text(""))));
      case RESOURCE ->
          fields
              .onlyWith(kind, "when", "name", "state", "settings")
              .scalar(kind)
              .map(written ->
                  new Use.OfResource(
                      written.toString(),
                      fields.scalar("name").orElse(Value.text("")),
                      fields.scalar("state").orElse(Value.text("present")),
                      fields.mapping("settings").map()));
      default -> {
        PathUse.Access access = PathUse.Access.valueOf(kind.toUpperCase(Locale.ROOT));
        boolean link = access == PathUse.Access.LINK;
        fields.onlyWith(kind, "when", link ? "to" : "tree");
        Optional<Value> target = link ? fields.required("to") : Optional.empty();
        boolean tree = fields.flag("tree", false);
        yield fields.scalar(kind).map(path -> new Use.OfPath(access, path, tree, target));
      }
    };
  }

  /**
   * Returns the footprint of a task.
   *
   * @throws BadInputException if an argument makes a path or a state invalid
   */
  Footprint footprint(Environment environment) {
    // Nothing shows which files the programs of the steps change.
    Footprint footprint = Footprint.NONE.with(Footprint.Reach.OTHER_FILES);
    for (Entry entry : entries) {
      if (entry.when().map(environment::holds).orElse(true)) {
        footprint =
            switch (entry.use()) {
              case Use.OfPath use -> footprint.with(path(use, environment));
              case Use.OfResource use -> footprint.with(resource(use, environment));
              case Use.Observed _ -> footprint;
              case Use.Installs _ -> footprint.with(Footprint.Reach.INSTALLS_PACKAGES);
            };
      }
    }
    return footprint;
  }

  /** Returns the resources of any host on which a task depends. */
  List<Resource> observed(Environment environment) {
    List<Resource> all = new ArrayList<>();
    for (Entry entry : entries) {
      if (entry.use() instanceof Use.Observed(String kind, Value names)
          && entry.when().map(environment::holds).orElse(true)) {
        environment.words(List.of(names)).forEach(name -> all.add(Resource.of(kind, name)));
      }
    }
    return all;
  }

  private static PathUse path(Use.OfPath use, Environment environment) {
    RemotePath path = environment.typed(use.path(), RemotePath::of);
    return use.target()
        .map(target -> PathUse.link(path, environment.typed(target, RemotePath::of)))
        .orElseGet(() -> PathUse.of(use.access(), path).withTree(use.tree()));
  }

  private static ResourceUse resource(Use.OfResource use, Environment environment) {
    ResourceUse resource =
        ResourceUse.of(
            environment.typed(use.state(), FootprintDeclaration::access),
            Resource.of(use.kind(), environment.text(use.name())));
    for (Map.Entry<String, Value> setting : use.settings().entrySet()) {
      resource = resource.with(setting.getKey(), environment.render(setting.getValue()));
    }
    return resource;
  }

  private static ResourceUse.Access access(String state) {
    ResourceUse.Access access = STATES.get(state);
    if (access == null) {
      throw new IllegalArgumentException(
          "must be present, absent, needed or affected, but was \"" + state + "\"");
    }
    return access;
  }
}
