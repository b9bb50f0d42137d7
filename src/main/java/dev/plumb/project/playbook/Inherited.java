package dev.plumb.project.playbook;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.value.Canonical;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The keywords of a task that plays, blocks, roles and imports pass on to it, merged with its own.
 *
 * @param params those of {@code vars} that includes pass, which override facts and inner variables
 * @param connection the variables that keywords such as {@code remote_user} stand for. As in
 *     Ansible, the variables themselves override them
 * @param when conditions that must all hold, outermost first
 * @param become the user that runs it
 * @param environment variables for its commands, outermost first; later ones override earlier ones
 * @param tags those of play, role, import and task
 * @param ignoreErrors true, or an expression
 * @param noLog true, or an expression: whether to hide arguments and results in every output
 * @param options how it is executed
 * @param moduleDefaults default arguments by module
 * @param notifies handlers to run at the end of the play if the task changed something; may contain
 *     templates
 * @param includeTags the tags of each include of Ansible content around it. They do not pass to it,
 *     but it runs only if they select the include
 * @param defects mistakes in Ansible content, which fail the task when a host reaches it
 * @param bindings by name, the variables that looped includes have passed
 */
public record Inherited(
    Value.Entries vars,
    Value.Entries params,
    Value.Entries connection,
    List<WhenCondition> when,
    Become become,
    List<Value> environment,
    Set<String> tags,
    Optional<Value> ignoreErrors,
    Optional<Value> noLog,
    ExecutionOptions options,
    Value.Entries moduleDefaults,
    List<Value> notifies,
    List<Set<String>> includeTags,
    List<Diagnostic> defects,
    @Canonical.Omitted Map<String, Binding> bindings) {

  /**
   * A variable of a looped include, with the loop's variables that its templates mean.
   *
   * @param written tells it from a variable of that name which overrides it
   */
  public record Binding(Value written, Map<String, Value> loopVars) {}

  /** No keywords. */
  public static final Inherited NONE = ofTags(Set.of());

  /** Returns keywords that consist only of tags. */
  static Inherited ofTags(Set<String> tags) {
    return new Inherited(
        Value.Entries.EMPTY,
        Value.Entries.EMPTY,
        Value.Entries.EMPTY,
        List.of(),
        Become.UNSET,
        List.of(),
        tags,
        Optional.empty(),
        Optional.empty(),
        ExecutionOptions.DEFAULT,
        Value.Entries.EMPTY,
        List.of(),
        List.of(),
        List.of(),
        Map.of());
  }

  /** Returns the same keywords with other variables. */
  public Inherited withVars(
      Value.Entries others, Value.Entries otherParams, Value.Entries otherConnection) {
    return new Inherited(
        others,
        otherParams,
        otherConnection,
        when,
        become,
        environment,
        tags,
        ignoreErrors,
        noLog,
        options,
        moduleDefaults,
        notifies,
        includeTags,
        defects,
        bindings);
  }

  /** Returns the same keywords with another way to the host. */
  public Inherited reaching(Value.Entries otherConnection, Become otherBecome) {
    return new Inherited(
        vars,
        params,
        otherConnection,
        when,
        otherBecome,
        environment,
        tags,
        ignoreErrors,
        noLog,
        options,
        moduleDefaults,
        notifies,
        includeTags,
        defects,
        bindings);
  }

  Inherited withTags(Set<String> others) {
    return with(others, includeTags, defects, bindings);
  }

  /** Returns the same keywords with further defects. */
  public Inherited withDefects(List<Diagnostic> more) {
    return more.isEmpty()
        ? this
        : with(
            tags, includeTags, Stream.concat(defects.stream(), more.stream()).toList(), bindings);
  }

  /** Returns the keywords of the tasks in an include that has these, and was given other tags. */
  public Inherited behindInclude(Set<String> passed) {
    return with(
        passed, Stream.concat(includeTags.stream(), Stream.of(tags)).toList(), defects, bindings);
  }

  Inherited withBindings(Map<String, Binding> others) {
    return with(tags, includeTags, defects, others);
  }

  private Inherited with(
      Set<String> otherTags,
      List<Set<String>> otherIncludeTags,
      List<Diagnostic> otherDefects,
      Map<String, Binding> otherBindings) {
    return new Inherited(
        vars,
        params,
        connection,
        when,
        become,
        environment,
        otherTags,
        ignoreErrors,
        noLog,
        options,
        moduleDefaults,
        notifies,
        otherIncludeTags,
        otherDefects,
        otherBindings);
  }
}
