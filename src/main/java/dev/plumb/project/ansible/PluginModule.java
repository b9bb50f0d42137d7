package dev.plumb.project.ansible;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.OpaqueModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Reading;
import dev.plumb.value.Canonical;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A module or an action plugin of Ansible that plumb does not have: its result as a plan. */
abstract class PluginModule implements OpaqueModule<PluginModule.Spec, PluginModule.Answer> {
  private final String name;

  PluginModule(String name) {
    this.name = name;
  }

  /** Returns the step of its plan, or with {@code check} its probe. */
  abstract Command command(Spec spec, boolean check);

  /** They repeat the arguments, which may be secret, or the engine sets them. */
  private static final Set<String> NOT_REGISTERED =
      Set.of("invocation", "changed", "failed", "skipped");

  record Spec(
      @Arg(doc = "The arguments of the module.", example = "{name: a}", rest = true)
          Value.Entries arguments,
      @Arg(doc = "The Python on the host.", example = "/usr/bin/python3", orVariable = true)
          Optional<String> ansiblePythonInterpreter,
      @Canonical.Omitted Language language) {

    /** In FreeMarker, an omitted argument is null. */
    Map<String, Value> passed() {
      Map<String, Value> given = new LinkedHashMap<>(arguments.map());
      given
          .values()
          .removeIf(value ->
              value instanceof Value.Null && !AnsibleRule.PLUGIN_MODULE_CALLS.appliesTo(language));
      return given;
    }
  }

  /** What the module has printed. */
  record Answer(Verdict verdict, Value.Entries result) {}

  enum Verdict {
    NOT_RUN,
    UNCHANGED,
    CHANGED,
    FAILED
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(name, Spec.class, "Runs a module of Ansible.");
  }

  @Override
  public String mark() {
    return "Ansible's module " + name;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Answer unprobed() {
    return new Answer(Verdict.NOT_RUN, Value.Entries.EMPTY);
  }

  @Override
  public Reading<Answer> reported(List<Exec> ran) {
    return ran.getLast() instanceof Exec.Exited exited
        ? read(exited)
        : Reading.unreadable("The output of %s is incomplete.".formatted(mark()));
  }

  Reading<Answer> read(Exec.Exited exited) {
    // As in Ansible, other lines may surround the result.
    Matcher object = Pattern.compile("(?ms)^\\s*\\{.*}").matcher(exited.out());
    Optional<Value.Entries> result =
        object.find() ? JsonReader.readObject(object.group()) : Optional.empty();
    return result
        .map(found -> Reading.of(new Answer(verdict(found), found)))
        .orElseGet(() ->
            Reading.unreadable(
                "%s ended with status %d and printed no result:\n%s"
                    .formatted(
                        mark(),
                        exited.status(),
                        (exited.out() + exited.err()).strip().indent(4).stripTrailing())));
  }

  static Verdict verdict(Value.Entries result) {
    boolean failedByStatus =
        result.get("failed").isEmpty()
            && result.get("rc").filter(rc -> !rc.toString().matches("0|null")).isPresent();
    if (isSet(result, "failed") || failedByStatus) {
      return Verdict.FAILED;
    }
    if (isSet(result, "skipped")) {
      return Verdict.NOT_RUN;
    }
    return isSet(result, "changed") ? Verdict.CHANGED : Verdict.UNCHANGED;
  }

  private static boolean isSet(Value.Entries result, String key) {
    return result.get(key).filter(value -> !value.toString().matches("false|0|null|")).isPresent();
  }

  @Override
  public Plan<Answer> plan(Spec spec, Answer answer) {
    return switch (answer.verdict()) {
      case UNCHANGED -> Plan.inSync();
      case NOT_RUN -> run(spec, answer, Plan.CheckVerdict.UNKNOWN);
      case CHANGED -> run(spec, answer, Plan.CheckVerdict.DUE);
      case FAILED ->
          new Plan.Blocked<>(
              Diagnostic.error(
                  "Module failed",
                  mark()
                      + " failed: "
                      + answer
                          .result()
                          .get("msg")
                          .map(Value::toString)
                          .orElse("it gave no reason.")),
              true);
    };
  }

  private Plan<Answer> run(Spec spec, Answer answer, Plan.CheckVerdict verdict) {
    Change change =
        Change.of(mark(), "current state", "desired state", new Step.Run(command(spec, false)));
    return new Plan.Action<>(
        List.of(diff(answer.result()).map(change::withFileText).orElse(change)), verdict);
  }

  private Optional<FileText> diff(Value.Entries result) {
    Value first =
        result
            .get("diff")
            .map(diff ->
                diff instanceof Value.Items all
                    ? all.list().stream().findFirst().orElse(diff)
                    : diff)
            .orElse(Value.nothing());
    if (!(first instanceof Value.Entries diff)
        || diff.get("before").isEmpty()
        || diff.get("after").isEmpty()) {
      return Optional.empty();
    }
    // It need not be the whole content of a file, so its name is none that a later task uses.
    String subject =
        diff.get("after_header")
            .map(Value::toString)
            .filter(header -> header.matches("(/[\\w.@ ()-]*\\w[\\w.@ ()-]*)+"))
            .orElse("/" + name);
    return Optional.of(
        new FileText(
            RemotePath.of(subject + " (as reported)"),
            diff.get("before").map(PluginModule::content),
            content(diff.get("after").orElseThrow())));
  }

  private static Content content(Value side) {
    return Content.utf8(
        side instanceof Value.Text text ? text.text() : JsonWriter.indented(side) + "\n");
  }

  @Override
  public Map<String, Value> result(Spec spec, Answer answer, List<Exec> ran) {
    Map<String, Value> all = new LinkedHashMap<>(answer.result().map());
    all.keySet().removeAll(NOT_REGISTERED);
    for (String stream : List.of("stdout", "stderr")) {
      if (all.get(stream) instanceof Value.Text text) {
        all.putIfAbsent(stream + "_lines", Value.lines(text.text()));
      }
    }
    return all;
  }

  @Override
  public Map<String, Value> facts(Spec spec, Answer answer) {
    if (!(answer.result().get("ansible_facts").orElse(null) instanceof Value.Entries facts)) {
      return Map.of();
    }
    return Map.of("ansible_facts", Value.map(safeFacts(facts)));
  }

  static Map<String, Value> safeFacts(Value.Entries facts) {
    Map<String, Value> safe = new LinkedHashMap<>(facts.map());
    // A host must not decide how plumb connects, or what it runs.
    safe.keySet()
        .removeIf(fact ->
            fact.matches(
                "ansible_(?!ssh_host_key_[a-z0-9]+_public)(host|port|user|connection|timeout|password|(ssh|become|sudo|su|doas|run0|paramiko|podman|private|host)_.*|docker_(host|user)|shell_.*|become|.*_interpreter)"));
    return safe;
  }
}
