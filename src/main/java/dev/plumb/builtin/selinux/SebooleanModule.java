package dev.plumb.builtin.selinux;

import dev.plumb.change.Plan;
import dev.plumb.change.Property;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;

/** Sets a boolean of SELinux, at once and optionally for later boots. */
public final class SebooleanModule
    implements TaskModule<SebooleanModule.Spec, SebooleanModule.State> {

  record Spec(
      @Arg(doc = "The boolean.", example = "httpd_can_network_connect") String name,
      @Arg(doc = "Its value.", example = "true") Boolean state,
      @Arg(doc = "Whether the value is kept after a reboot.") boolean persistent,
      @Arg(doc = "Whether to set the stored value without asking the kernel, as in a chroot.")
          boolean ignoreSelinuxState) {

    Spec {
      if (!name.matches("\\w+")) {
        throw new IllegalArgumentException(
            "must have the name of a boolean, but was given \"" + name + "\"");
      }
    }
  }

  /**
   * The values of a boolean.
   *
   * @param atBoot the value after a reboot; the current one if the task does not set it
   */
  record State(boolean current, boolean atBoot) {}

  // The file holds both the current value and the one that is about to be committed; getsebool
  // prints the first. semanage lists "NAME (on , off) ...": current and at boot.
  private static final String QUERY =
      """
      # SELinux boolean
      if [ "$3" != true ]; then
        v=$(getsebool "$1") || exit
        printf '%s\\n' "${v##* }"
      fi
      [ "$2" = true ] || exit 0
      b=$(semanage boolean -l -n) || exit
      printf '%s\\n' "$b" | sed -n "s/^$1 *([a-z]* *, *\\([a-z]*\\)).*/\\1/p"
      """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "seboolean", Spec.class, "Sets a boolean of SELinux, at once and for later boots.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(Resource.of("SELinux boolean", spec.name()), true)
                .with("state", spec.state())
                .with("persistent", spec.persistent()))
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<State> probe(Spec spec) {
    return Probe.of(
        Command.shell(
            QUERY,
            spec.name(),
            String.valueOf(spec.persistent() || spec.ignoreSelinuxState()),
            String.valueOf(spec.ignoreSelinuxState())),
        SebooleanModule::parse);
  }

  static Reading<State> parse(Exec.Exited answer) {
    String[] values = answer.out().strip().split("\\s+");
    return answer.succeeded() && values[0].matches("on|off")
        ? Reading.of(new State(values[0].equals("on"), values[values.length - 1].equals("on")))
        : Reading.unreadable("The boolean could not be read: " + answer.err().strip());
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    if (spec.ignoreSelinuxState()) {
      Step store =
          new CommandBuilder(
                  "semanage",
                  "boolean",
                  "--modify",
                  "--noreload",
                  spec.state() ? "--on" : "--off",
                  spec.name())
              .uninterruptedStep();
      return Plan.converge("at boot", state.atBoot(), spec.state(), store)
          .map(value -> new State(value, value));
    }
    return Plan.converge(
        state,
        new State(spec.state(), spec.persistent() ? spec.state() : state.atBoot()),
        Property.of("current", State::current, set(spec, false)),
        Property.of("at boot", State::atBoot, set(spec, true)));
  }

  private static Step set(Spec spec, boolean atBoot) {
    return new CommandBuilder("setsebool")
        .addIf(atBoot, "-P")
        .add(spec.name(), spec.state() ? "on" : "off")
        .uninterruptedStep();
  }
}
