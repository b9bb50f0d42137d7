package dev.plumb.builtin.pkg;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.effect.HostEffect;
import dev.plumb.json.JsonReader;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.NewThing;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Manages snaps. */
public final class SnapModule implements TaskModule<SnapModule.Spec, SnapModule.Found> {

  /** The desired state. */
  enum State {
    PRESENT,
    ABSENT,
    ENABLED,
    DISABLED
  }

  record Spec(
      @Arg(doc = "The snaps.", example = "[lxd]") List<String> name,
      @Arg(
              doc = "Whether they are installed; enabled and disabled also switch them.",
              example = "absent",
              defaultValue = "present")
          State state,
      @Arg(doc = "The channel to follow. Left unchanged by default.", example = "5.21/stable")
          Optional<String> channel,
      @Arg(doc = "Whether a snap can have classic confinement.") boolean classic,
      @Arg(doc = "Whether a snap can lack signatures.") boolean dangerous,
      @Arg(
              doc = "Options, each KEY=VALUE for all snaps or SNAP:KEY=VALUE.",
              example = "['daemon.group=adm']")
          List<String> options)
      implements StatesEffects {

    Spec {
      channel = channel.filter(text -> !text.isEmpty());
      if (name.stream().anyMatch(snap -> !snap.matches("[a-z0-9][a-z0-9_-]*"))) {
        throw Unsupported.limit(
            "anything but names of snaps in \"name\"; install a file with the module command");
      }
      if (options.stream().anyMatch(option -> !option.matches("(?s)([\\w-]+:)?\\w[\\w.-]*=.*"))) {
        throw new IllegalArgumentException(
            "must have \"options\" such as KEY=VALUE or SNAP:KEY=VALUE");
      }
    }

    /** Returns each option as SNAP:KEY=VALUE. */
    List<String> settings() {
      return state == State.ABSENT || state == State.DISABLED
          ? List.of()
          : options.stream()
              .flatMap(option ->
                  option.matches("(?s)[\\w-]+:.*")
                      ? Stream.of(option)
                      : name.stream().map(snap -> snap + ":" + option))
              .toList();
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesEach("snap", state == State.ABSENT ? name : List.of());
      name.forEach(snap ->
          effects.addIf(
              state == State.DISABLED && effects.sets(snap, "disabled"),
              HostEffect.Kind.DISABLE,
              "snap " + snap));
    }
  }

  /** An installed snap. */
  record Snap(String channel, boolean disabled) {}

  /**
   * What snapd has.
   *
   * @param settings those of the task's settings that hold
   */
  record Found(Map<String, Snap> snaps, Set<String> settings) {}

  // snapd completes a change whose client was killed, and refuses another one until then.
  private static final String LIST_WHEN_SETTLED =
      """
      # snap list
      while snap changes 2>/dev/null | grep -E '^[0-9]+ +(Do|Doing|Undo|Undoing) ' | grep -qF -e "$1"; do sleep 1; done
      exec snap list
      """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "snap", Spec.class, "Manages snaps: installed or not, their channel and their options.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    boolean present = spec.state() != State.ABSENT;
    return Footprint.NONE
        .with(
            spec.name().stream()
                .map(name ->
                    ResourceUse.of(Resource.of("snap", name), present)
                        .with("channel", spec.channel())))
        .with(present ? Footprint.Reach.INSTALLS_PACKAGES : Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    String names =
        spec.name().stream().map(name -> '"' + name + '"').collect(Collectors.joining("\n"));
    return Probe.output(
            Command.shell(LIST_WHEN_SETTLED, names).inEnglish().withTimeout(Duration.ofMinutes(30)))
        .and(
            Probe.all(spec.settings().stream().map(SnapModule::holding).toList()),
            (list, settings) ->
                new Found(
                    parse(list),
                    settings.stream().flatMap(Optional::stream).collect(Collectors.toSet())));
  }

  /** Returns the setting if the snap has it. */
  private static Probe<Optional<String>> holding(String setting) {
    String[] parts = setting.split("[:=]", 3);
    Command get = Command.of("snap", "get", "-d", parts[0], parts[1]).inEnglish();
    // As snap set does, read the value as JSON or else as a string.
    Value desired = JsonReader.read(parts[2]).orElse(Value.text(parts[2]));
    return Probe.of(
        get,
        answer ->
            answer.succeeded()
                    || answer
                        .err()
                        .replaceAll("\\s+", " ")
                        .matches(".*(has no |not found|not installed).*")
                ? Reading.of(
                    JsonReader.readObject(answer.out())
                        .flatMap(values -> values.get(parts[1]))
                        .filter(desired::equals)
                        .map(_ -> setting))
                : Probe.unreadable(get, answer));
  }

  /** Reads the columns Name, Version, Rev, Tracking, Publisher and Notes. */
  static Map<String, Snap> parse(String list) {
    Map<String, Snap> snaps = new TreeMap<>();
    list.lines()
        .skip(1)
        .map(line -> line.split("\\s+"))
        .filter(row -> row.length == 6)
        .forEach(row -> snaps.put(row[0], new Snap(row[3], row[5].contains("disabled"))));
    return snaps;
  }

  /** A risk alone keeps the track, and a track alone means stable. snap list cuts off a branch. */
  private static boolean follows(Snap snap, String channel) {
    String full =
        channel.matches("(stable|candidate|beta|edge)(/.*)?")
            ? snap.channel().split("/")[0] + "/" + channel
            : channel.contains("/") ? channel : channel + "/stable";
    return snap.channel().equals(channel)
        || snap.channel().equals(full)
        || (snap.channel().endsWith("/…") && full.startsWith(snap.channel().replace("…", "")));
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    List<Change> changes = new ArrayList<>();
    Map<String, Snap> after = new TreeMap<>(found.snaps());
    for (String name : spec.name()) {
      Snap now = after.remove(name);
      if (spec.state() == State.ABSENT) {
        if (now != null) {
          changes.add(Change.of(name, "installed", "absent", snap("remove", name)));
        }
        continue;
      }
      boolean wasDisabled = now != null && now.disabled();
      boolean disabled =
          spec.state() == State.PRESENT ? wasDisabled : spec.state() == State.DISABLED;
      if (wasDisabled && !disabled) {
        changes.add(Change.of(name, "disabled", "enabled", snap("enable", name)));
      }
      if (now == null) {
        changes.add(
            new NewThing()
                .with("channel", spec.channel())
                .describe(Change.of(name, "absent", "installed", fetch(spec, "install", name))));
      } else if (spec.channel().filter(channel -> !follows(now, channel)).isPresent()) {
        changes.add(
            Change.of(name, now.channel(), spec.channel().get(), fetch(spec, "refresh", name)));
      }
      if (disabled && !wasDisabled) {
        changes.add(Change.of(name, "enabled", "disabled", snap("disable", name)));
      }
      after.put(name, new Snap(spec.channel().orElse(now == null ? "" : now.channel()), disabled));
    }
    for (String setting : due(spec, found)) {
      String[] parts = setting.split(":", 2);
      changes.add(
          Change.of(
              setting.split("=")[0],
              "another value",
              "as declared",
              snap("set", parts[0], parts[1])));
    }
    return Plan.of(changes, new Found(after, Set.copyOf(spec.settings())));
  }

  private static List<String> due(Spec spec, Found found) {
    return spec.settings().stream().filter(setting -> !found.settings().contains(setting)).toList();
  }

  private static Step fetch(Spec spec, String verb, String name) {
    Command command =
        new CommandBuilder("snap", verb)
            .addIf(spec.classic(), "--classic")
            .addIf(spec.dangerous() && verb.equals("install"), "--dangerous")
            .option("--channel", spec.channel())
            .add(name)
            .build();
    return new Step.Run(command.withTimeout(Duration.ofMinutes(30)));
  }

  private static Step snap(String... words) {
    return new CommandBuilder("snap").add(words).step();
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    return result(spec, found, found, ran);
  }

  @Override
  public Map<String, Value> result(Spec spec, Found before, Found after, List<Exec> ran) {
    return Value.object(
            "channel",
            spec.channel(),
            "classic",
            spec.classic(),
            "options_changed",
            due(spec, before),
            "snaps_installed",
            onlyIn(spec, after, before),
            "snaps_removed",
            onlyIn(spec, before, after))
        .map();
  }

  private static List<String> onlyIn(Spec spec, Found one, Found other) {
    return spec.name().stream()
        .filter(name -> one.snaps().containsKey(name) && !other.snaps().containsKey(name))
        .toList();
  }
}
