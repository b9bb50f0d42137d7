package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.project.playbook.Become;
import dev.plumb.project.playbook.Block;
import dev.plumb.project.playbook.ExecutionOptions;
import dev.plumb.project.playbook.Inherited;
import dev.plumb.project.playbook.Location;
import dev.plumb.project.playbook.Role;
import dev.plumb.project.playbook.WhenCondition;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The keywords and the location that tasks inherit from what is being read.
 *
 * @param role the current role
 * @param folder the folder of the current file
 * @param blocks the positions in the enclosing blocks, outermost first
 * @param ofHandlers whether handlers inherit them, which may run several times
 * @param collections where to search for roles first, each as {@code NAMESPACE.NAME}
 */
record InheritedKeywords(
    Inherited inherited,
    Optional<Role> role,
    String folder,
    List<Block.Position> blocks,
    boolean ofHandlers,
    List<String> collections) {

  /** Nothing is inherited at the top of a file. */
  static InheritedKeywords empty(String folder) {
    return new InheritedKeywords(
        Inherited.NONE, Optional.empty(), folder, List.of(), false, List.of());
  }

  /** Adds the keywords of an inner import, block, role or task. */
  InheritedKeywords mergedWith(Fields inner) {
    return mergedWith(inner, inner.vars("vars"));
  }

  /** Adds the keywords of an inner import, block, role or task, with the given variables. */
  InheritedKeywords mergedWith(Fields inner, Value.Entries innerVars) {
    return mergedWith(inner, innerVars, false);
  }

  /**
   * Adds the keywords of an inner import, block, role or task.
   *
   * @param include whether they are those of an include that is read before the run
   */
  InheritedKeywords mergedWith(Fields inner, Value.Entries innerVars, boolean include) {
    if (!inner.isAnsible()) {
      return merge(inner, innerVars, include);
    }
    Diagnostics defects = new Diagnostics();
    InheritedKeywords merged = merge(inner.reportingErrorsTo(defects), innerVars, include);
    Inherited keywords = merged.inherited.withDefects(defects.all());
    return merged.with(include ? keywords.behindInclude(inherited.tags()) : keywords);
  }

  private InheritedKeywords merge(Fields inner, Value.Entries innerVars, boolean include) {
    Optional<WhenCondition.IncludeScope> scope =
        include
            ? Optional.of(
                new WhenCondition.IncludeScope(
                    inherited.vars().overriddenBy(inner.vars("vars")), inherited.params(), role))
            : Optional.empty();
    return with(new Inherited(
            inherited.vars().overriddenBy(innerVars),
            inherited.params(),
            mergedConnection(inner),
            concat(
                inherited.when(),
                inner.expressions("when").stream()
                    .map(expression -> new WhenCondition(expression, scope))
                    .toList()),
            new Become(
                OmittedKeyword.orElse(inner.expression("become"), inherited.become().become()),
                OmittedKeyword.orElse(inner.text("become_user"), inherited.become().user())),
            concat(inherited.environment(), environment(inner)),
            union(inherited.tags(), inner.tags()),
            OmittedKeyword.orFalse(inner.expression("ignore_errors"), inherited.ignoreErrors()),
            OmittedKeyword.orFalse(inner.expression("no_log"), inherited.noLog()),
            options(inherited.options(), inner),
            moduleDefaults(inner),
            inner.has("notify")
                ? OmittedKeyword.orElse(inner.texts("notify"), inherited.notifies())
                : inherited.notifies(),
            inherited.includeTags(),
            inherited.defects(),
            inherited.bindings()))
        .withCollections(inner.has("collections") ? RoleFinder.collections(inner) : collections);
  }

  InheritedKeywords withCollections(List<String> others) {
    return new InheritedKeywords(inherited, role, folder, blocks, ofHandlers, others);
  }

  private Value.Entries mergedConnection(Fields inner) {
    Map<String, Value> own = new LinkedHashMap<>(connection(inner).map());
    own.replaceAll((name, value) ->
        OmittedKeyword.orElse(Optional.of(value), inherited.connection().get(name)).orElseThrow());
    return inherited.connection().overriddenBy(Value.map(own));
  }

  /** Returns the variables that keywords set: how to log in, and how to become another user. */
  static Value.Entries connection(Fields fields) {
    Map<String, Value> vars = new LinkedHashMap<>();
    fields.text("remote_user").ifPresent(user -> vars.put("ansible_user", user));
    for (String keyword : List.of("port", "become_method", "become_exe", "become_flags")) {
      fields.text(keyword).ifPresent(value -> vars.put("ansible_" + keyword, value));
    }
    if (fields.isAnsible()) {
      fields.text("connection").ifPresent(value -> vars.put("ansible_connection", value));
    }
    return Value.map(vars);
  }

  /** Returns these keywords without variables. */
  InheritedKeywords withoutVars() {
    return with(inherited.withVars(Value.Entries.EMPTY, Value.Entries.EMPTY, Value.Entries.EMPTY));
  }

  /** Adds the variables that {@code include_tasks} passes. */
  InheritedKeywords passing(Value.Entries params) {
    return withParams(inherited.params().overriddenBy(params));
  }

  private InheritedKeywords withParams(Value.Entries params) {
    return with(inherited.withVars(inherited.vars(), params, inherited.connection()));
  }

  private InheritedKeywords with(Inherited other) {
    return new InheritedKeywords(other, role, folder, blocks, ofHandlers, collections);
  }

  /** Returns these keywords for handlers, which run outside of the blocks around their role. */
  InheritedKeywords forHandlers() {
    return new InheritedKeywords(inherited, role, folder, List.of(), true, collections);
  }

  InheritedKeywords inFolder(String newFolder) {
    return new InheritedKeywords(inherited, role, newFolder, blocks, ofHandlers, collections);
  }

  /** Enters a role, whose parameters override those of includes around it. */
  InheritedKeywords inRole(Role newRole, String newFolder) {
    Map<String, Value> params = new LinkedHashMap<>(inherited.params().map());
    params.keySet().removeAll(newRole.params().map().keySet());
    return new InheritedKeywords(
            inherited, Optional.of(newRole), newFolder, blocks, ofHandlers, collections)
        .withParams(Value.map(params));
  }

  InheritedKeywords inBlock(Block block, Block.Part part) {
    return new InheritedKeywords(
        inherited,
        role,
        folder,
        concat(blocks, List.of(new Block.Position(block, part))),
        ofHandlers,
        collections);
  }

  Location location(Place place, Place module) {
    return new Location(place, module, role, folder, blocks);
  }

  private static ExecutionOptions options(ExecutionOptions outer, Fields inner) {
    return new ExecutionOptions(
        OmittedKeyword.orElse(inner.text("delegate_to"), outer.delegateTo()),
        inner.flag("delegate_facts").orElse(outer.delegateFacts()),
        inner.flag("run_once").orElse(outer.runOnce()),
        inner.flag("any_errors_fatal").orElse(outer.anyErrorsFatal()),
        inner.flag("ignore_unreachable").orElse(outer.ignoreUnreachable()),
        inner.flag("check_mode").orElse(outer.checkOnly()),
        inner.flag("diff").or(outer::diff),
        inner.has("throttle") ? Optional.of(inner.number("throttle", 0)) : outer.throttle(),
        inner.has("timeout")
            ? Optional.of(inner.number("timeout", 0))
            : inner.has("async") ? Optional.of(inner.number("async", 0)) : outer.timeout(),
        retry(inner).orElse(outer.retry()),
        inner.flag("allow_lockout").orElse(outer.allowLockout()),
        inner.flag("lookahead").orElse(outer.lookahead()));
  }

  private static Optional<ExecutionOptions.Repetition> retry(Fields fields) {
    if (fields.value("retry").orElse(null) instanceof Value.Num) {
      fields.reportError(
          "Invalid keyword value",
          fields.keyPlace("retry"),
          "\"retry\" must be safe or never. Did you mean \"retries\"?");
      return Optional.empty();
    }
    return fields.oneOf("retry", ExecutionOptions.Repetition.class);
  }

  /** Returns default arguments by module, without prefix; inner arguments override outer ones. */
  private Value.Entries moduleDefaults(Fields inner) {
    Map<String, Value> all = new LinkedHashMap<>(inherited.moduleDefaults().map());
    Value.Entries given = inner.mapping("module_defaults").orElse(Value.Entries.EMPTY);
    for (Map.Entry<String, Value> entry : given.map().entrySet()) {
      String module = TaskReader.shortName(entry.getKey());
      if (!(entry.getValue() instanceof Value.Entries args)) {
        inner.reportError(
            "Invalid keyword value",
            entry.getValue().place(),
            "\"module_defaults\" must be a mapping of modules to arguments, but \"%s\" was %s."
                .formatted(entry.getKey(), entry.getValue().kind()));
      } else if (AnsibleRule.INNER_DEFAULTS_REPLACE.appliesTo(inner.language())) {
        all.put(module, args);
      } else {
        all.put(
            module,
            all.get(module) instanceof Value.Entries outer ? outer.overriddenBy(args) : args);
      }
    }
    return new Value.Entries(all, Map.of(), false, given.place());
  }

  private static List<Value> environment(Fields inner) {
    List<Value> found = new ArrayList<>();
    for (Value value : inner.asList("environment")) {
      if (value instanceof Value.Entries || (value instanceof Value.Text text && text.template())) {
        found.add(value);
      } else {
        inner.reportError(
            "Invalid keyword value",
            value.place(),
            "\"environment\" must be a mapping of names to values, but was " + value.kind() + ".");
      }
    }
    return found;
  }

  private static <T> List<T> concat(List<T> outer, List<T> inner) {
    if (inner.isEmpty()) {
      return outer;
    }
    List<T> all = new ArrayList<>(outer);
    all.addAll(inner);
    return List.copyOf(all);
  }

  private static Set<String> union(Set<String> outer, List<String> inner) {
    if (inner.isEmpty()) {
      return outer;
    }
    Set<String> all = new LinkedHashSet<>(outer);
    all.addAll(inner);
    return Collections.unmodifiableSet(all);
  }
}
