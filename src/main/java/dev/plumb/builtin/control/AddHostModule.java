package dev.plumb.builtin.control;

import dev.plumb.module.Arg;
import dev.plumb.module.Effect;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.NamesLogin;
import dev.plumb.remote.Exec;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adds a host to the inventory, for later plays. */
public final class AddHostModule implements ControlModule<AddHostModule.Spec> {

  private static final Pattern WITH_PORT = Pattern.compile("([^:]+):(\\d{1,5})");

  record Spec(
      @Arg(
              doc = "The name of the host in the inventory, or NAME:PORT.",
              example = "node4",
              aliases = {"hostname", "host"})
          HostName name,
      @Arg(
              doc = "The groups of the host; missing groups are created.",
              example = "[etcd, docker]",
              aliases = {"group", "groupname"})
          List<String> groups,
      @Arg(
              doc = "The variables of the host.",
              example = "{ansible_host: 192.168.199.111}",
              rest = true)
          Value.Entries vars)
      implements NamesLogin {

    @Override
    public Optional<String> addressOf(int port) {
      return Optional.of(
          vars.get("ansible_host")
              .or(() -> vars.get("ansible_ssh_host"))
              .map(Value::toString)
              .orElse(name.value()));
    }

    Spec {
      groups = Names.ofGroups(groups);
      Names.checkVariables(vars.map().keySet());
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "add_host",
            Spec.class,
            "Adds a host to the inventory of this run, for later plays; runs once, not for each"
                + " host. It changes no host, so a check runs it too.")
        .with(ModuleTrait.ADDS_HOST, ModuleTrait.CHANGES_INVENTORY);
  }

  @Override
  public Map<String, Value> result(Spec spec, NoState state, List<Exec> ran) {
    Map<String, Value> vars = new LinkedHashMap<>(spec.vars().map());
    Matcher name = WITH_PORT.matcher(spec.name().value());
    boolean hasPort = name.matches();
    if (hasPort) {
      vars.put("ansible_ssh_port", Value.number(Integer.parseInt(name.group(2))));
    }
    return Map.of(
        "add_host",
        Value.object(
            "host_name",
            hasPort ? name.group(1) : spec.name().value(),
            "groups",
            spec.groups(),
            "host_vars",
            vars));
  }

  @Override
  public List<Effect> effects(Spec spec) {
    Map<String, Value> vars = new LinkedHashMap<>(spec.vars().map());
    Matcher name = WITH_PORT.matcher(spec.name().value());
    boolean hasPort = name.matches();
    if (hasPort) {
      vars.putIfAbsent("ansible_port", Value.text(name.group(2)));
    }
    return List.of(
        new Effect.AddHost(
            Optional.of(hasPort ? name.group(1) : spec.name().value()), spec.groups(), vars));
  }
}
