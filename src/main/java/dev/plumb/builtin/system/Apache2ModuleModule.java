package dev.plumb.builtin.system;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Language;
import dev.plumb.effect.HostEffect;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import java.util.Optional;

/** Enables and disables modules of Apache on Debian and its relatives. */
public final class Apache2ModuleModule implements TaskModule<Apache2ModuleModule.Spec, Boolean> {

  /** A site that needs several modules is invalid until it has the last one. */
  private static final String TESTED =
      "if apache2ctl -t 2>/dev/null; then \"$@\" && apache2ctl -t; else \"$@\"; fi";

  record Spec(
      @Arg(doc = "The module.", example = "rewrite") String name,
      @Arg(doc = "Whether Apache loads it.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(doc = "Whether to disable a module that Debian's configuration needs.") boolean force,
      @Arg(
              doc = "Accepted for Ansible compatibility; ignored: a2query needs only the name.",
              example = "php_module")
          Optional<String> identifier,
      @Arg(
              doc =
                  "Whether a change can make a valid configuration invalid. A change of an MPM always can.")
          boolean ignoreConfigcheck,
      @Arg(doc = "Accepted for Ansible compatibility; ignored: plumb has no such warning.")
          boolean warnMpmAbsent,
      Language language) // Stored digests contain the language.
      implements StatesEffects {

    Spec {
      if (!name.matches("[\\w.-]+")) {
        throw new IllegalArgumentException(
            "must have the \"name\" of a module, but was given \"" + name + "\"");
      }
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.addIf(state == Presence.ABSENT, HostEffect.Kind.DISABLE, "Apache's module " + name);
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "apache2_module",
        Spec.class,
        "Enables and disables modules of Apache on Debian and Ubuntu.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .manages(Resource.of("Apache module", spec.name()), spec.state())
        .with(Footprint.Reach.OTHER_FILES);
  }

  /** A package enables its module, and a module those that it depends on. */
  @Override
  public Footprint footprint(Spec spec, Boolean found) {
    Footprint all =
        footprint(spec).needs(RemotePath.of("/etc/apache2/mods-enabled/" + spec.name() + ".load"));
    return spec.state() == Presence.ABSENT
        ? all.reads(Resource.all("Apache module")).reads(Resource.all(Resource.PACKAGE))
        : all;
  }

  @Override
  public Probe<Boolean> probe(Spec spec) {
    return Probe.of(
        Command.of("a2query", "-q", "-m", spec.name()),
        answer ->
            switch (answer.status()) {
              case 0 -> Reading.of(true);
              // 1: there is no such module; 32: it is disabled, 33: by the administrator.
              case 1, 32, 33 ->
                  answer.err().isBlank()
                      ? Reading.of(false)
                      : Reading.unreadable("a2query failed: " + answer.err().strip());
              default ->
                  Reading.unreadable(
                      "a2query ended with status %d: %s"
                          .formatted(answer.status(), answer.err().strip()));
            });
  }

  @Override
  public Plan<Boolean> plan(Spec spec, Boolean enabled) {
    boolean wanted = spec.state() == Presence.PRESENT;
    String program = wanted ? "a2enmod" : "a2dismod";
    CommandBuilder change =
        spec.ignoreConfigcheck() || spec.name().startsWith("mpm_")
            ? new CommandBuilder(program)
            : new CommandBuilder("sh", "-c", TESTED, "sh", program);
    return Plan.converge(
        "enabled",
        enabled,
        wanted,
        change.addIf(spec.force(), "--force").add("--quiet", spec.name()).uninterruptedStep());
  }
}
