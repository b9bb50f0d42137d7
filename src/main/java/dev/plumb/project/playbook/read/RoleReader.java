package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.internal.YieldingNames;
import dev.plumb.project.playbook.PlaybookKeywords;
import dev.plumb.project.playbook.Remedy;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.RoleEntry;
import dev.plumb.project.playbook.RoleUse;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.read.SharedVariables.Exported;
import dev.plumb.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds roles and reads their tasks, handlers and variables. */
final class RoleReader {

  private final LoadContext loading;
  private final TaskListReader lists;
  private final RoleFinder finder;
  private final ArgumentSpecs argumentSpecs;
  private final Deque<Path> openRoles = new ArrayDeque<>();
  private final Set<List<Object>> usedRoles = new HashSet<>();
  private final Object reading = new Object();
  private final SharedVariables ofPlay;

  /** With the variables of their dependencies. A repeated dependency is not read again. */
  private final Map<Path, Exported> exported = new HashMap<>();

  /** The dependencies so far of the role that is being read. */
  private List<Exported> required = new ArrayList<>();

  RoleReader(LoadContext loading, TaskListReader lists, Path playbookFolder) {
    this.loading = loading;
    this.lists = lists;
    this.ofPlay = new SharedVariables(loading);
    this.finder = new RoleFinder(loading, playbookFolder);
    this.argumentSpecs = new ArgumentSpecs(loading);
  }

  RoleFinder finder() {
    return finder;
  }

  SharedVariables shared() {
    return ofPlay;
  }

  /**
   * The variables that the use of a role sets.
   *
   * @param vars override those of the role's own files
   * @param params override almost everything; only the role sees them
   * @param shared whether the rest of the play sees the role's variables, except {@code params}
   */
  record Variables(Value.Entries vars, Value.Entries params, boolean shared) {}

  /**
   * Returns whether the rest of the play sees the variables of a role that does not set {@code
   * public}.
   *
   * @param usually the answer unless a setting of Ansible decides
   */
  boolean isShared(Place asked, boolean usually) {
    return AnsibleRule.ROLE_VARIABLES_STAY_IN_ROLE.appliesTo(asked.language())
        ? loading.layout().sharesRoleVariables().orElse(usually)
        : usually;
  }

  /** Reads the tasks of one use of a role and adds its handlers to {@code handlers}. */
  List<Task> read(
      String name,
      RoleEntryPoints parts,
      Variables variables,
      Place asked,
      InheritedKeywords caller,
      Handlers handlers) {
    return read(name, parts, variables, Optional.empty(), asked, caller, handlers);
  }

  private List<Task> read(
      String name,
      RoleEntryPoints parts,
      Variables variables,
      Optional<RoleEntry> entry,
      Place asked,
      InheritedKeywords caller,
      Handlers handlers) {
    Optional<Path> found = finder.find(name, caller, asked);
    if (found.isEmpty()) {
      return List.of();
    }
    Path folder = found.get();
    if (!usedRoles.add(List.of(folder, variables.params(), parts.tasks()))
        && !parts.allowDuplicates()) {
      return List.of();
    }
    loading.layout().visit(folder);
    loading
        .problems()
        .addAll(loading.layout().ignoredContent(folder, ProjectLayout.FolderUse.ROLE));
    Fields meta = meta(folder, asked);
    // As in Ansible, a role does not inherit collections.
    InheritedKeywords around = caller.withCollections(RoleFinder.collections(folder, meta));
    openRoles.push(folder);
    try {
      Value.Entries own = vars(folder, "vars", parts.vars(), asked);
      Role role =
          new Role(
              folder.getFileName() == null ? name : folder.getFileName().toString(),
              folder.toString(),
              vars(folder, "defaults", parts.defaults(), asked),
              loading.combine(own, variables.vars()),
              variables.params(),
              around.role(),
              Stream.concat(
                      around.role().stream().flatMap(outer -> outer.entries().stream()),
                      entry.stream())
                  .toList(),
              uses(name, variables, around));
      List<Task> tasks = new ArrayList<>();
      InheritedKeywords inner = around.inRole(role, folder.toString());
      boolean inherits =
          AnsibleRule.ROLE_VARIABLES_ORDER.appliesTo(meta.language())
              || AnsibleRule.ROLE_VARIABLES_ORDER.appliesTo(asked.language());
      List<Exported> outer = required;
      required = new ArrayList<>();
      tasks.addAll(dependencies(meta, inner, variables.shared() && !inherits, handlers));
      Exported below = ofPlay.combine(inherits ? required : List.of());
      required = outer;
      Role complete = withVariablesOf(below, role);
      tasks.addAll(
          loading.inRole(complete, () -> readRole(complete, parts, asked, around, handlers)));
      // Since Ansible 2.15, the variables next to a role's name stay in that role.
      Value.Entries vars =
          AnsibleRule.ROLE_VARIABLES_STAY_IN_ROLE.appliesTo(asked.language())
              ? own
              : loading.combine(variables.vars(), own);
      Exported all = ofPlay.combine(List.of(below, new Exported(role.defaults(), vars)));
      if (parts.equals(RoleEntryPoints.MAIN)) {
        exported.put(folder, all);
      }
      if (variables.shared()) {
        ofPlay.add(all, around.role().isPresent());
      }
      return tasks;
    } finally {
      openRoles.pop();
    }
  }

  private static List<RoleUse> uses(String name, Variables variables, InheritedKeywords around) {
    RoleUse own =
        RoleUse.of(name, variables.vars().overriddenBy(variables.params()), around.inherited());
    return Stream.concat(
            around.role().stream().flatMap(outer -> outer.uses().stream()), Stream.of(own))
        .toList();
  }

  /** Returns a role that also has the variables of its dependencies. */
  private Role withVariablesOf(Exported dependencies, Role role) {
    if (dependencies.defaults().map().isEmpty() && dependencies.vars().map().isEmpty()) {
      return role;
    }
    // The defaults of the roles around it override those of its dependencies.
    Map<String, Value> defaults = new LinkedHashMap<>(dependencies.defaults().map());
    defaults.replaceAll((name, value) ->
        role.parent().flatMap(outer -> outer.find(Role::defaults, name)).orElse(value));
    return new Role(
        role.name(),
        role.folder(),
        loading.combine(dependencies.defaults().overriddenBy(Value.map(defaults)), role.defaults()),
        loading.combine(dependencies.vars(), role.vars()),
        role.params(),
        role.parent(),
        role.entries(),
        role.uses());
  }

  private List<Task> readRole(
      Role role, RoleEntryPoints parts, Place asked, InheritedKeywords around, Handlers handlers) {
    if (handlers.addRole(role, around.inherited().when())) {
      handlers.addAll(
          tasks(
              role.forHandlers(),
              "handlers",
              parts.handlers(),
              around.forHandlers(),
              asked,
              handlers));
    }
    List<Task> tasks = new ArrayList<>();
    if (parts.validates()) {
      tasks.addAll(argumentSpecs.ofRole(role, parts.tasks(), asked, around));
    }
    tasks.addAll(tasks(role, "tasks", parts.tasks(), around, asked, handlers));
    return tasks;
  }

  private List<Task> tasks(
      Role role,
      String part,
      String file,
      InheritedKeywords around,
      Place asked,
      Handlers handlers) {
    Path folder = Path.of(role.folder(), part);
    Optional<Path> main = file(folder, file, asked);
    if (main.isEmpty()) {
      return List.of();
    }
    return loading.importing(
        main.get(),
        asked,
        List.of(),
        () ->
            loading
                .file(main.get(), asked)
                .map(list ->
                    lists.read(
                        list,
                        main.get().toString(),
                        around.inRole(
                            role,
                            String.valueOf(
                                AnsibleRule.IMPORTS_BESIDE_ENTRY_FILE.appliesTo(
                                        list.place().language())
                                    ? main.get().getParent()
                                    : folder)),
                        handlers))
                .orElse(List.of()));
  }

  private Value.Entries vars(Path folder, String part, String name, Place asked) {
    Path directory = folder.resolve(part).resolve(name);
    if (Files.isDirectory(directory) && file(folder.resolve(part), name).isEmpty()) {
      Map<String, String> all = Map.of("ignore_unknown_extensions", "true");
      return VarsDirectory.read(directory, all, loading, asked).vars();
    }
    return file(folder.resolve(part), name, asked)
        .map(file -> loading.varsFile(file, asked))
        .orElse(Value.Entries.EMPTY);
  }

  /** Finds a file of a role. Only {@code main} may be missing. */
  private Optional<Path> file(Path folder, String name, Place asked) {
    Optional<Path> found = file(folder, name);
    if (found.isEmpty() && !name.equals("main")) {
      loading
          .problems()
          .addError(
              "Role file not found",
              asked,
              "There is no file \"%s\" in %s.".formatted(name, folder));
    }
    return found;
  }

  static Optional<Path> file(Path folder, String name) {
    for (String ending : List.of(".yml", ".yaml", "", ".json")) {
      Path file = folder.resolve(name + ending);
      if (Files.isRegularFile(file)) {
        return Optional.of(file);
      }
    }
    return Optional.empty();
  }

  /** Reads the tasks of the roles that {@code meta} declares as dependencies. */
  private List<Task> dependencies(
      Fields meta, InheritedKeywords around, boolean shared, Handlers handlers) {
    List<Task> tasks = new ArrayList<>();
    for (Value entry : meta.listOnly("dependencies")) {
      tasks.addAll(readEntry(entry, "dependencies", around, shared, handlers));
    }
    return tasks;
  }

  private Fields meta(Path folder, Place asked) {
    Value meta =
        file(folder.resolve("meta"), "main")
            .flatMap(file -> loading.file(file, asked))
            .orElse(Value.Entries.EMPTY);
    return loading.fields(
        meta instanceof Value.Entries entries ? entries : Value.Entries.EMPTY, "");
  }

  /** Reads the tasks of an entry in the roles of a play. */
  List<Task> readOfPlay(Value entry, InheritedKeywords inner, Handlers handlers) {
    return readEntry(entry, "roles", inner, isShared(entry.place(), true), handlers);
  }

  /**
   * Reads the tasks of an entry in a list of roles. As in Ansible, a repeated use with the same
   * parameters does not run, unless the role allows duplicates.
   *
   * @param list its name in errors: {@code roles}
   * @param shared whether the rest of the play sees the role's variables
   */
  private List<Task> readEntry(
      Value entry, String list, InheritedKeywords inner, boolean shared, Handlers handlers) {
    switch (entry) {
      case Value.Text name when !name.template() -> {
        return readUnlessUsed(
            name.text(),
            new Variables(Value.Entries.EMPTY, Value.Entries.EMPTY, shared),
            Value.Entries.EMPTY,
            name.place(),
            inner,
            handlers);
      }
      case Value.Text name when name.place().language() == Language.JINJA2 -> {
        return readEntry(
            new Value.Entries(Map.of("role", name), Map.of(), false, name.place()),
            list,
            inner,
            shared,
            handlers);
      }
      case Value.Entries entries -> {
        Fields fields = loading.fields(entries, "in " + list);
        String key =
            fields.has("role")
                ? "role"
                : !fields.has("name") && fields.has("src") && fields.isAnsible() ? "src" : "name";
        Variables variables = new Variables(fields.vars("vars"), params(fields), shared);
        InheritedKeywords own = inner.mergedWith(keywords(fields), Value.Entries.EMPTY);
        Optional<String> name =
            fields.name(key).map(written -> key.equals("src") ? installedName(written) : written);
        if (!fields.has(key)) {
          fields.reportError(
              "No role",
              entries.place(),
              "An entry of \"" + list + "\" requires a role name. For example:\n    - role: etcd");
        }
        return name.map(n ->
                readUnlessUsed(
                    n, variables, entries, entries.get(key).orElseThrow().place(), own, handlers))
            .orElse(List.of());
      }
      default -> {
        loading
            .problems()
            .addError(
                "Invalid role",
                entry.place(),
                "An entry of \"%s\" must be a role's name or a mapping with \"role\", but was %s."
                    .formatted(list, entry instanceof Value.Text ? "a template" : entry.kind()));
        return List.of();
      }
    }
  }

  /** Returns the name under which ansible-galaxy installs a role from a source. */
  private static String installedName(String source) {
    return source
        .replaceFirst(",.*", "")
        .replaceFirst("(\\.git|\\.tar\\.gz)?/?$", "")
        .replaceFirst(".*/", "");
  }

  /** Returns an entry without the parameters that have the name of a yielding keyword. */
  private static Fields keywords(Fields fields) {
    Set<String> params = new HashSet<>(fields.entries().map().keySet());
    params.removeIf(key -> PlaybookKeywords.NAMES.contains(key) && !YieldingNames.contains(key));
    // As a keyword it changes no result, so it can be both at once.
    if (fields.reportingErrorsTo(new Diagnostics()).flag("lookahead").isPresent()) {
      params.remove("lookahead");
    }
    return fields.without(params);
  }

  /** As in Ansible, keys that are not reserved are variables of the role. */
  private static Value.Entries params(Fields fields) {
    Map<String, Value> params = new LinkedHashMap<>();
    Map<String, Place> places = new LinkedHashMap<>();
    Set<String> reserved = new TreeSet<>(PlaybookKeywords.ROLE);
    reserved.removeIf(YieldingNames::contains);
    for (Map.Entry<String, Value> entry : fields.entries().map().entrySet()) {
      String key = entry.getKey();
      if (reserved.contains(key)) {
        continue;
      }
      Optional<String> notYet = PlaybookKeywords.unsupported(key).map(Remedy::text);
      Optional<String> nearest = DidYouMean.nearest(key, reserved);
      if (notYet.isPresent() && !fields.isAnsible()) {
        String underVars = " If it is a variable of the role, set it under \"vars\".";
        fields.reportUnsupported(key, (notYet.get() + underVars).strip());
      } else if (nearest.isPresent() && !fields.isAnsible()) {
        fields.reportError(
            Unsupported.UNKNOWN_KEYWORD,
            fields.keyPlace(key),
            "A role has no keyword \"%s\". If it is a variable of the role, set it under \"vars\".\nDid you mean \"%s\"?"
                .formatted(key, nearest.get()));
      } else {
        params.put(key, entry.getValue());
        places.put(key, fields.keyPlace(key));
      }
    }
    return fields.requireVariableNames(
        new Value.Entries(params, places, false, fields.entries().place()));
  }

  private List<Task> readUnlessUsed(
      String name,
      Variables variables,
      Value.Entries entry,
      Place asked,
      InheritedKeywords around,
      Handlers handlers) {
    Optional<Path> folder = finder.find(name, around, asked);
    if (folder.isEmpty()) {
      return List.of();
    }
    if (openRoles.contains(folder.get())) {
      reportCycle(folder.get(), asked);
      return List.of();
    }
    loading.count(asked);
    if (openRoles.size() >= LoadContext.MAX_DEPTH) {
      throw LoadContext.tooDeep(asked);
    }
    List<Task> tasks =
        readUnlessUsed(name, folder.get(), variables, entry, asked, around, handlers);
    Optional.ofNullable(exported.get(folder.get())).ifPresent(required::add);
    return tasks;
  }

  private List<Task> readUnlessUsed(
      String name,
      Path folder,
      Variables variables,
      Value.Entries entry,
      Place asked,
      InheritedKeywords around,
      Handlers handlers) {
    boolean isAnsible = AnsibleRule.ROLES_RUN_ONCE.appliesTo(asked.language());
    boolean isNew =
        usedRoles.add(
            List.of(
                folder,
                variables.vars(),
                variables.params(),
                isAnsible || variables.shared(),
                around.inherited().when().stream().filter(when -> !when.isTrue()).toList(),
                around.inherited().tags()));
    if (allowsDuplicates(folder, asked)) {
      return read(name, RoleEntryPoints.MAIN, variables, asked, around, handlers);
    }

    // A host may have skipped the earlier entry. Reading all dependencies again could take
    // exponential time.
    if (!isNew && (!isAnsible || (!openRoles.isEmpty() && entry.get("when").isEmpty()))) {
      return List.of();
    }
    Fields own = loading.fields(entry, "");
    RoleEntry once =
        new RoleEntry(
            List.of(
                folder.toAbsolutePath().normalize(),
                variables.vars(),
                variables.params(),
                own.asList("when"),
                own.asList("tags"),
                // Otherwise an include that is read during the run has its own dependencies.
                isAnsible ? "" : reading));
    return read(name, RoleEntryPoints.MAIN, variables, Optional.of(once), asked, around, handlers);
  }

  private boolean allowsDuplicates(Path folder, Place asked) {
    return meta(folder, asked).flag("allow_duplicates").orElse(false);
  }

  private void reportCycle(Path folder, Place asked) {
    StringBuilder path = new StringBuilder();
    boolean inCircle = false;
    for (Path step : (Iterable<Path>) openRoles::descendingIterator) {
      inCircle |= step.equals(folder);
      if (inCircle) {
        path.append("\n    ").append(step.getFileName());
      }
    }
    loading
        .problems()
        .addError(
            "Role dependency cycle",
            asked,
            "This role depends on itself. The cycle is:%s\n    %s"
                .formatted(path, folder.getFileName()));
  }
}
