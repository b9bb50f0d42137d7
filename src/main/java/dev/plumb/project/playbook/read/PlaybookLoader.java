package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.PlaybookKeywords;
import dev.plumb.project.playbook.SearchPath;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import dev.plumb.yaml.YamlReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads playbooks with all their imports. Templates are not rendered. Thread-safe. */
public final class PlaybookLoader {

  private final ModuleRegistry modules;
  private final ProjectLayout layout;
  private final Decryption decryption;
  private final EarlyTemplates templates;

  /**
   * @param modules the modules that tasks may name
   */
  public PlaybookLoader(ModuleRegistry modules) {
    this(modules, Decryption.NONE, EarlyTemplates.NONE);
  }

  /**
   * @param decryption decrypts encrypted values
   * @param templates renders keywords that are needed before the run
   */
  public PlaybookLoader(ModuleRegistry modules, Decryption decryption, EarlyTemplates templates) {
    this(modules, ProjectLayout.withRoles(List.of(Path.of("roles"))), decryption, templates);
  }

  /**
   * @param roleFolders where to search for roles that {@code roles} beside the playbook does not
   *     contain
   */
  public PlaybookLoader(ModuleRegistry modules, List<Path> roleFolders) {
    this(modules, ProjectLayout.withRoles(roleFolders), Decryption.NONE, EarlyTemplates.NONE);
  }

  public PlaybookLoader(
      ModuleRegistry modules,
      ProjectLayout layout,
      Decryption decryption,
      EarlyTemplates templates) {
    this.templates = templates;
    this.decryption = decryption;
    this.modules = modules;
    this.layout = layout;
  }

  /**
   * @throws BadInputException with every problem of every file
   */
  public Playbook load(Path file) {
    return load(List.of(file), _ -> List.of()).getFirst();
  }

  /** Reads a playbook that is part of plumb, and so has no errors. */
  public Playbook load(SourceText text) {
    LoadContext loading = new LoadContext(modules, layout, decryption, templates);
    Value value = YamlReader.read(text, loading.problems()).orElseThrow();
    Path file = Path.of(text.name());
    List<Play> plays =
        plays(loading, file, value, InheritedKeywords.empty(SearchPath.parentFolder(file)));
    if (loading.problems().hasErrors()) {
      throw new BadInputException(loading.problems().all());
    }
    return new Playbook(text.name(), plays);
  }

  /**
   * Reads several playbooks. A problem in a shared role is reported once.
   *
   * @param files playbooks; the directory of a role stands for a play that has all its tasks
   * @param furtherChecks finds more problems in what could be read, if there are errors
   * @throws BadInputException with every problem of every file
   */
  public List<Playbook> load(
      List<Path> files, Function<List<Playbook>, List<Diagnostic>> furtherChecks) {
    LoadContext loading = new LoadContext(modules, layout, decryption, templates);
    List<Playbook> playbooks = new ArrayList<>();
    for (Path file : files) {
      InheritedKeywords none = InheritedKeywords.empty(SearchPath.parentFolder(file));
      int known = loading.problems().all().size();
      List<Play> plays =
          RolePlay.isRole(file)
              ? plays(
                  loading,
                  Path.of(RolePlay.FILE),
                  RolePlay.of(file, layout.language(file)),
                  InheritedKeywords.empty("."))
              : readFile(loading, file, Place.NONE, none);
      playbooks.add(
          new Playbook(
              file.toString(),
              plays,
              loading.problems().all().stream().skip(known).distinct().toList()));
    }
    if (loading.problems().hasErrors()) {
      throw new BadInputException(
          Stream.concat(loading.problems().all().stream(), furtherChecks.apply(playbooks).stream())
              .distinct()
              .toList());
    }
    return playbooks;
  }

  private static List<Play> readFile(
      LoadContext loading, Path file, Place asked, InheritedKeywords around) {
    return loading.importing(
        file,
        asked,
        List.of(),
        () ->
            loading
                .file(file, asked)
                .map(value -> plays(loading, file, value, inOwnCollection(file, around)))
                .orElse(List.of()));
  }

  /**
   * The short names in a playbook of a collection mean the roles and modules of that collection.
   */
  private static InheritedKeywords inOwnCollection(Path file, InheritedKeywords around) {
    Matcher path =
        Pattern.compile(".*/ansible_collections/(\\w+)/(\\w+)/playbooks/.*")
            .matcher(file.toAbsolutePath().normalize().toString());
    return path.matches()
        ? around.withCollections(List.of(path.group(1) + "." + path.group(2)))
        : around;
  }

  private static List<Play> plays(
      LoadContext loading, Path file, Value value, InheritedKeywords around) {
    List<Play> plays = new ArrayList<>();
    if (!(value instanceof Value.Items items)) {
      loading
          .problems()
          .addError(
              "Invalid playbook",
              value.place(),
              "A playbook must be a list of plays, but was "
                  + value.kind()
                  + ". Each play begins with \"- \":\n    - hosts: all\n      tasks: []");
      return plays;
    }
    for (Value item : items.list()) {
      loading.count(item.place());
      if (!(item instanceof Value.Entries entries)) {
        loading
            .problems()
            .addError(
                "Invalid play",
                item.place(),
                "A play must be a mapping with \"hosts\", but was " + item.kind() + ".");
      } else {
        Optional<String> importKey =
            entries.map().keySet().stream()
                .filter(key -> TaskReader.shortName(key).equals("import_playbook"))
                .findFirst();
        if (importKey.isPresent()) {
          plays.addAll(importPlaybook(loading, file, entries, importKey.get(), around));
        } else {
          new PlayReader(loading, file)
              .read(loading.layout().playKeywords().overriddenBy(entries), around)
              .ifPresent(plays::add);
        }
      }
    }
    return plays;
  }

  private static List<Play> importPlaybook(
      LoadContext loading,
      Path file,
      Value.Entries entries,
      String importKey,
      InheritedKeywords around) {
    // The name of the file may contain the variables beside it.
    loading.playVars(
        entries.get("vars").orElse(Value.nothing()) instanceof Value.Entries vars
            ? vars.map()
            : Map.of());
    Fields fields = loading.fields(entries, "");
    for (String key : entries.map().keySet()) {
      if (key.equals(importKey) || PlaybookKeywords.IMPORT_PLAYBOOK.contains(key)) {
        continue;
      }
      if (PlaybookKeywords.PLAY.contains(key)) {
        fields.reportError(
            "Keyword does not apply",
            entries.keyPlace(key),
            "\"%s\" does not apply to an import. Set it on the imported plays.".formatted(key));
      } else {
        fields.reportUnknown(key, "An import", PlaybookKeywords.IMPORT_PLAYBOOK);
      }
    }
    InheritedKeywords inner = around.mergedWith(fields);
    Optional<String> name = fields.name(importKey);
    if (name.isEmpty() && fields.value(importKey).isEmpty()) {
      fields.reportError(
          "Missing argument",
          entries.keyPlace(importKey),
          "\"import_playbook\" requires the name of the file to import.");
    }
    return name.map(
            n -> {
              Path beside = Path.of(SearchPath.parentFolder(file)).resolve(n).normalize();
              Path imported =
                  Files.exists(beside) ? beside : inCollection(n, loading.layout()).orElse(beside);
              Place asked = entries.get(importKey).orElseThrow().place();
              return readFile(loading, imported, asked, inner);
            })
        .orElse(List.of());
  }

  /**
   * Returns the file of a playbook that a command line names: a path, or else a playbook of a
   * collection.
   */
  public static Path find(String name, ProjectLayout layout) {
    Path file = Path.of(name);
    return Files.exists(file) ? file : inCollection(name, layout).orElse(file);
  }

  /** Finds the playbook {@code NAMESPACE.COLLECTION.NAME}. Further dots separate directories. */
  private static Optional<Path> inCollection(String name, ProjectLayout layout) {
    if (!name.matches("\\w+\\.\\w+(\\.[\\w-]+)+")) {
      return Optional.empty();
    }
    String[] parts = name.split("\\.", 3);
    return layout
        .collection(parts[0] + "." + parts[1])
        .map(folder -> folder.resolve("playbooks"))
        .flatMap(folder ->
            RoleReader.file(folder, parts[2])
                .or(() -> RoleReader.file(folder, parts[2].replaceAll("\\.(?!ya?ml$)", "/"))));
  }

  /** Returns the name of a module without the prefix of a collection that playbooks may use. */
  public static String shortName(String module) {
    return TaskReader.shortName(module);
  }
}
