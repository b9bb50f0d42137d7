package dev.plumb.builtin.system;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Language;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Exec;
import dev.plumb.restore.Reversible;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Manages a variable of a crontab. Unlike cron with env, it writes the value without quotes. */
public final class CronvarModule
    implements TaskModule<CronvarModule.Spec, CronModule.State>,
        Reversible<CronvarModule.Spec, CronModule.State>,
        ShowsLines<CronvarModule.Spec, CronModule.State> {

  record Spec(
      @Arg(doc = "The variable.", example = "MAILTO") String name,
      @Arg(doc = "Its value. Required with state present.", example = "ops@example.com")
          Optional<String> value,
      @Arg(doc = "Whether the variable is set.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(
              doc = "The owner of the crontab. Default: the user that the task runs as.",
              example = "etcd")
          Optional<UserName> user,
      @Arg(
              doc =
                  "A separate file instead of the user's crontab: a name in /etc/cron.d, or a path.",
              example = "etcd")
          Optional<String> cronFile,
      CronOptions options,
      Language language)
      implements StatesEffects {

    Spec {
      cronFile = cronFile.filter(file -> !file.isEmpty());
      if (!name.matches("[A-Za-z_]\\w*")) {
        throw new IllegalArgumentException(
            "must have the name of a variable, but was given \"" + name + "\"");
      }
      if (state == Presence.PRESENT && value.filter(text -> !text.contains("\n")).isEmpty()) {
        throw new IllegalArgumentException("must have a \"value\" of one line for state present");
      }
      CronLocation.checkName(cronFile, language);
    }

    CronLocation location() {
      return new CronLocation(user, cronFile);
    }

    /** cron refuses an empty value without quotes. */
    Optional<String> line() {
      return value
          .filter(_ -> state == Presence.PRESENT)
          .map(text -> name + "=" + (text.isEmpty() ? "\"\"" : text));
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "cron variable " + name);
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "cronvar",
        Spec.class,
        "Manages a variable in a user's crontab or in a file in /etc/cron.d.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    Resource entry = Resource.of("cron entry", List.of(spec.user(), spec.cronFile(), spec.name()));
    return spec.location()
        .footprint(ResourceUse.of(entry, spec.state()).with("value", spec.value()));
  }

  @Override
  public Footprint footprint(Spec spec, CronModule.State found) {
    return spec.location().withSpool(footprint(spec));
  }

  @Override
  public Probe<CronModule.State> probe(Spec spec) {
    return spec.location().probe();
  }

  @Override
  public Plan<CronModule.State> plan(Spec spec, CronModule.State found) {
    return CronLocation.plan(
        found,
        spec.state(),
        table -> spec.options().planVariable(spec.location(), table, spec.name(), spec.line()));
  }

  @Override
  public Map<String, Value> result(Spec spec, CronModule.State state, List<Exec> ran) {
    return CronLocation.result(state, spec.options().backup(), ran);
  }

  @Override
  public List<Thing> things(Spec spec, CronModule.State found) {
    return spec.location().things(found, true, spec.name());
  }

  @Override
  public Optional<UndoScope> undoScope(Spec spec, CronModule.State before, CronModule.State after) {
    return Optional.of(spec.location().undoScope(before, after));
  }

  @Override
  public List<Lines> lines(Spec spec, CronModule.State found, Change change) {
    return spec.location().lines(found, change);
  }
}
