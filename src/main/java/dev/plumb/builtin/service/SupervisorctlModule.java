package dev.plumb.builtin.service;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.effect.HostEffect;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.module.internal.Restarting;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Manages programs that supervisord runs. */
public final class SupervisorctlModule
    implements TaskModule<SupervisorctlModule.Spec, SupervisorctlModule.State> {

  /** What a task asks for. */
  enum Wanted {
    PRESENT,
    STARTED,
    STOPPED,
    RESTARTED,
    ABSENT,
    SIGNALLED
  }

  record Spec(
      @Arg(
              doc = "The program; \"group:\" for all programs of a group, all for all programs.",
              example = "worker")
          String name,
      @Arg(
              doc =
                  "present and absent: whether supervisord has the program, which its"
                      + " configuration describes. restarted and signalled act in every run;"
                      + " restarted first reads the configuration again.",
              example = "started")
          Wanted state,
      @Arg(doc = "The signal to send.", example = "HUP") Optional<String> signal,
      @Arg(doc = "Whether absent stops the program first.") boolean stopBeforeRemoving,
      @Arg(doc = "The configuration file.", example = "/etc/supervisord.conf")
          Optional<RemotePath> config,
      @Arg(doc = "Where supervisord listens.", example = "http://localhost:9001")
          Optional<String> serverUrl,
      @Arg(doc = "The user at server_url.", example = "admin") Optional<String> username,
      @Arg(doc = "The user's password.", example = "secret") Optional<Secret> password,
      @Arg(
              doc = "The program supervisorctl. Default: as found in the path.",
              example = "/opt/venv/bin/supervisorctl")
          Optional<RemotePath> supervisorctlPath)
      implements StatesEffects, Restarting {

    Spec {
      if (!name.matches("[^\\s:*-][^\\s:*]*(:[^\\s:*]*)?")) {
        throw new IllegalArgumentException(
            "must have the name of a program or a group, but was given \"" + name + "\"");
      }
      if ((state == Wanted.SIGNALLED) != signal.isPresent()
          || !signal.orElse("HUP").matches("[A-Z0-9]+")) {
        throw new IllegalArgumentException(
            "must have a \"signal\" such as HUP with the state signalled, and only then");
      }
      if (username.isPresent() != password.isPresent()
          || (username.isPresent() && (serverUrl.isEmpty() || config.isPresent()))) {
        throw new IllegalArgumentException(
            "must have \"username\", \"password\" and \"server_url\" together, or \"config\"");
      }
    }

    /** supervisorctl reads the password from a file, so that process lists do not show it. */
    private Command command(String... arguments) {
      List<String> words =
          new ArrayList<>(
              List.of(supervisorctlPath.map(RemotePath::value).orElse("supervisorctl")));
      config.ifPresent(file -> words.addAll(List.of("-c", file.value())));
      if (password.isPresent()) {
        words.addAll(List.of("-c", "/dev/stdin"));
      } else {
        serverUrl.ifPresent(url -> words.addAll(List.of("-s", url)));
      }
      words.addAll(List.of(arguments));
      Command command = Command.of(words);
      return password.isEmpty()
          ? command
          : command.withInput(
              Bytes.utf8(
                  "[supervisorctl]\nserverurl=%s\nusername=%s\npassword=%s\n"
                      .formatted(
                          escaped(serverUrl.orElseThrow()),
                          escaped(username.orElseThrow()),
                          escaped(password.get().reveal()))));
    }

    private static String escaped(String value) {
      return value.replace("%", "%%");
    }

    private boolean isNamed(String process) {
      return name.equals("all")
          || process.equals(name)
          || process.startsWith(name.endsWith(":") ? name : name + ":");
    }

    private String group() {
      return name.replaceFirst(":$", "");
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      String program = "program " + name;
      effects.addIf(state == Wanted.RESTARTED, HostEffect.Kind.RESTART, program);
      effects.addIf(state == Wanted.STOPPED, HostEffect.Kind.STOP, program);
      effects.removesIf(state == Wanted.ABSENT, program);
    }
  }

  /** What supervisorctl answers. */
  sealed interface State {

    /** The status of each program, such as RUNNING. */
    record Programs(Map<String, String> status) implements State {
      public Programs {
        status = Map.copyOf(status);
      }
    }

    /** supervisorctl is not installed, or supervisord does not run. */
    record Unavailable(String reason) implements State {}
  }

  private static final Pattern STATUS =
      Pattern.compile(
          "(\\S+)\\s+(STOPPED|STARTING|RUNNING|BACKOFF|STOPPING|EXITED|FATAL|UNKNOWN)\\b.*");

  private static final Set<String> UP = Set.of("RUNNING", "STARTING");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("supervisorctl", Spec.class, "Manages programs that supervisord runs.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(
                    Resource.of("supervisor program", spec.name()), spec.state() != Wanted.ABSENT)
                .with("stopped", spec.state() == Wanted.STOPPED))
        .with(PathUse.Access.NEEDS, spec.config().stream());
  }

  @Override
  public Footprint footprint(Spec spec, State found) {
    Footprint all =
        footprint(spec)
            .storedIn(RemotePath.of("/etc/supervisor"))
            .storedIn(RemotePath.of("/etc/supervisord.d"))
            .reads(Resource.of(Resource.RUNNING_SERVICE, "supervisor.service"))
            .reads(Resource.of(Resource.RUNNING_SERVICE, "supervisord.service"));
    return spec.config().map(all::storedIn).orElse(all);
  }

  @Override
  public Probe<State> probe(Spec spec) {
    return Probe.of(spec.command("status"), SupervisorctlModule::parse);
  }

  static Reading<State> parse(Exec.Exited answer) {
    if (answer.status() == 127) {
      return Reading.of(new State.Unavailable("supervisorctl is not installed."));
    }
    Map<String, String> status = new TreeMap<>();
    for (String line : answer.out().lines().filter(line -> !line.isBlank()).toList()) {
      Matcher program = STATUS.matcher(line);
      if (!program.matches()) {
        return line.matches(".*(no such file|refused connection)")
            ? Reading.of(new State.Unavailable("supervisord does not run: " + line))
            : Reading.unreadable("supervisorctl answered: " + answer.out() + answer.err());
      }
      status.put(program.group(1), program.group(2));
    }
    return answer.succeeded() || !status.isEmpty()
        ? Reading.of(new State.Programs(status))
        : Reading.unreadable("supervisorctl could not be asked: " + answer.err().strip());
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    if (!(state instanceof State.Programs(Map<String, String> all))) {
      return Plan.blocked("supervisord cannot be asked", ((State.Unavailable) state).reason());
    }
    Map<String, String> found = new TreeMap<>(all);
    found.keySet().removeIf(program -> !spec.isNamed(program));
    return switch (spec.state()) {
      case PRESENT -> found.isEmpty() ? add(spec, all) : Plan.inSync();
      case ABSENT -> found.isEmpty() ? Plan.inSync() : remove(spec, all, found);
      case RESTARTED -> {
        // The configuration may have a program that supervisord does not know yet.
        List<String> programs =
            found.isEmpty() ? List.of(spec.name()) : List.copyOf(found.keySet());
        yield new Plan.Action<>(
            List.of(
                Change.of(
                    "program",
                    describe(found),
                    ChangeWords.RESTARTED,
                    new Step.Run(spec.command("update")),
                    step(spec, "restart", programs))),
            Plan.CheckVerdict.CHANGES);
      }
      case STARTED, STOPPED, SIGNALLED -> found.isEmpty() ? missing(spec) : act(spec, all, found);
    };
  }

  private static Plan<State> add(Spec spec, Map<String, String> all) {
    Map<String, String> then = new TreeMap<>(all);
    then.put(spec.group(), "STARTING");
    return Plan.of(
        List.of(
            Change.of(
                "program",
                "absent",
                "present",
                new Step.Run(spec.command("reread")),
                new Step.Run(spec.command("add", spec.group())))),
        new State.Programs(then));
  }

  private static Plan<State> remove(Spec spec, Map<String, String> all, Map<String, String> found) {
    List<String> running = withStatus(found, UP::contains);
    if (!running.isEmpty() && !spec.stopBeforeRemoving()) {
      return Plan.blocked(
          "Program runs",
          "supervisord removes only programs that do not run, but %s does. To stop it first, set:\n    stop_before_removing: true"
              .formatted(String.join(", ", running)));
    }
    List<Step> steps = new ArrayList<>();
    if (!running.isEmpty()) {
      steps.add(step(spec, "stop", running));
    }
    steps.add(new Step.Run(spec.command("remove", spec.group())));
    Map<String, String> then = new TreeMap<>(all);
    then.keySet().removeAll(found.keySet());
    return Plan.of(
        List.of(Change.of("program", "present", "absent", steps.toArray(Step[]::new))),
        new State.Programs(then));
  }

  private static Plan<State> act(Spec spec, Map<String, String> all, Map<String, String> found) {
    boolean start = spec.state() == Wanted.STARTED;
    List<String> programs = withStatus(found, status -> start != UP.contains(status));
    if (programs.isEmpty()) {
      return Plan.inSync();
    }
    if (spec.signal().isPresent()) {
      return new Plan.Action<>(
          List.of(
              Change.of(
                  "signal",
                  "none",
                  spec.signal().get(),
                  step(spec, "signal", spec.signal(), programs))),
          Plan.CheckVerdict.CHANGES);
    }
    Map<String, String> then = new TreeMap<>(all);
    programs.forEach(program -> then.put(program, start ? "RUNNING" : "STOPPED"));
    return Plan.of(
        List.of(
            Change.of(
                "program",
                describe(found),
                start ? "started" : "stopped",
                step(spec, start ? "start" : "stop", programs))),
        new State.Programs(then));
  }

  private static Plan<State> missing(Spec spec) {
    return Plan.blocked(
        "No such program",
        "supervisord has no program \"%s\". A task before this one can add it, when its configuration describes it:\n    supervisorctl: name=%s state=present"
            .formatted(spec.name(), spec.group()));
  }

  private static List<String> withStatus(Map<String, String> found, Predicate<String> status) {
    return found.entrySet().stream()
        .filter(program -> status.test(program.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static String describe(Map<String, String> found) {
    return found.isEmpty()
        ? "unknown"
        : String.join(", ", found.values().stream().distinct().toList()).toLowerCase(Locale.ROOT);
  }

  private static Step step(Spec spec, String action, List<String> programs) {
    return step(spec, action, Optional.empty(), programs);
  }

  private static Step step(
      Spec spec, String action, Optional<String> signal, List<String> programs) {
    List<String> words = new ArrayList<>(List.of(action));
    signal.ifPresent(words::add);
    words.addAll(programs);
    return new Step.Run(spec.command(words.toArray(String[]::new)));
  }

  @Override
  public Map<String, Value> result(Spec spec, State state, List<Exec> ran) {
    return Map.of("name", Value.text(spec.name()));
  }
}
