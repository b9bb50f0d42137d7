package dev.plumb.builtin.facts;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.host.init.InitSystem;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.ReadOnlyModule;
import dev.plumb.module.Resource;
import dev.plumb.module.internal.Warns;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Canonical;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the states of services as facts. */
public final class ServiceFactsModule
    implements ReadOnlyModule<ServiceFactsModule.Spec, ServiceFactsModule.Found>,
        Warns<ServiceFactsModule.Spec, ServiceFactsModule.Found> {

  /** The services, and why init scripts may be missing among them. */
  record Found(Map<String, Value> services, Optional<String> failure) {}

  record Spec(@Canonical.Omitted Language language) {}

  private static final String STATUS_OF_ALL =
      "# service --status-all\n"
          + InitSystem.DETECT
          + """
          [ -z "$init" ] || exit 0
          systemctl list-unit-files --type=service --no-legend --no-pager | while read -r name status _; do
            case $name:$status in
              *@.service:*) echo "unit $name unknown" ;;
              *:alias) echo "unit $name $(systemctl is-active -- "$name")" ;;
            esac
          done
          [ -d /etc/init.d ] && command -v service >/dev/null && ! command -v chkconfig >/dev/null || exit 0
          service --status-all
          """;

  /** An alias or a template, which systemd does not list among its units. */
  private static final Pattern UNLISTED = Pattern.compile("(?m)^unit (\\S+) (\\S+)$");

  private static final Pattern STATUS = Pattern.compile("(?m)^ *\\[ ([+-]) ] +(.+)$");

  private static final String SYSTEMCTL =
      "# systemctl\n" + InitSystem.DETECT + "[ \"$init\" ] || exec systemctl \"$@\"";

  // rc and rcS are not services: they run the scripts of a runlevel.
  private static final String SCRIPTS =
      "# status of the init scripts\n"
          + InitSystem.DETECT
          + InitSystem.FUNCTIONS
          + """
          [ "$init" ] || exit 0
          for f in /etc/init.d/*; do
            name=${f##*/}
            [ -f "$f" ] && [ -x "$f" ] && [ "$name" != rc ] && [ "$name" != rcS ] || continue
            current=$(state "$name")
            echo "$init ${current%%:*} $(boot "$name" default) $name"
          done
          """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "service_facts",
            Spec.class,
            "Reads services as facts: ansible_facts.services maps each unit or init script to its"
                + " name, state and status.")
        .with(ModuleTrait.ADDS_FACTS);
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE;
  }

  @Override
  public Footprint footprint(Spec spec, Found found) {
    return footprint(spec)
        .reads(Resource.all(Resource.RUNNING_SERVICE))
        .reads(Resource.all(Resource.ENABLED_SERVICE))
        .storedIn(RemotePath.of("/etc/systemd/system"));
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    return AnsibleRule.INIT_SCRIPTS_BESIDE_UNITS.appliesTo(spec.language())
        ? ofInitSystem()
            .and(
                Probe.<Exec.Exited>of(Command.shell(STATUS_OF_ALL), Reading::of),
                (units, listed) ->
                    new Found(
                        withScripts(units, listed.out()),
                        Optional.of(listed.err().strip()).filter(_ -> !listed.succeeded())))
        : ofInitSystem().map(services -> new Found(services, Optional.empty()));
  }

  @Override
  public List<Diagnostic> warnings(Spec spec, Found found) {
    return found.failure().stream()
        .map(why ->
            Diagnostic.warning(
                "Init scripts not listed",
                Place.NONE,
                ("\"service --status-all\" failed, so the facts may have only the units of systemd. "
                        + why)
                    .strip()))
        .toList();
  }

  static Map<String, Value> withScripts(Map<String, Value> units, String statuses) {
    Map<String, Value> all = new LinkedHashMap<>();
    STATUS
        .matcher(statuses)
        .results()
        .forEach(line ->
            all.put(
                line.group(2),
                Value.object(
                    "name",
                    line.group(2),
                    "state",
                    line.group(1).equals("+") ? "running" : "stopped",
                    "source",
                    "sysv")));
    all.putAll(units);
    UNLISTED
        .matcher(statuses)
        .results()
        .forEach(line ->
            all.computeIfPresent(
                line.group(1),
                (_, unit) -> Value.Entries.merge(unit, Value.object("state", line.group(2)))));
    return all;
  }

  private static Probe<Map<String, Value>> ofInitSystem() {
    return Probe.combine(
        systemctl("list-units", "--all", "--type=service", "--plain", "--no-legend", "--no-pager"),
        systemctl("list-unit-files", "--type=service", "--no-legend", "--no-pager"),
        Probe.output(Command.shell(SCRIPTS)),
        (units, files, scripts) -> scripts.isEmpty() ? services(units, files) : scripts(scripts));
  }

  private static Probe<String> systemctl(String... arguments) {
    return Probe.output(Command.shell(SYSTEMCTL, arguments));
  }

  private static Map<String, Value> scripts(String printed) {
    Map<String, Value> services = new LinkedHashMap<>();
    for (String line : printed.lines().toList()) {
      String[] words = line.split(" ", 4);
      String source = words[0].equals("openrc") ? "openrc" : "sysv";
      services.put(words[3], service(words[3], words[1], words[2], source));
    }
    return services;
  }

  private static Value service(String name, String state, String status, String source) {
    return Value.object("name", name, "state", state, "status", status, "source", source);
  }

  /** A unit may be loaded without a file, or have one and not be loaded. */
  private static Map<String, Value> services(String units, String files) {
    Map<String, String> states = new LinkedHashMap<>();
    Map<String, String> statuses = new LinkedHashMap<>();
    for (String line : files.lines().toList()) {
      String[] words = line.strip().split("\\s+");
      if (words.length > 1) {
        states.put(words[0], "inactive");
        statuses.put(words[0], words[1]);
      }
    }
    for (String line : units.lines().toList()) {
      String[] words = line.strip().split("\\s+");
      if (words.length > 3) {
        boolean absent = words[1].equals("not-found") || words[1].equals("masked");
        states.put(words[0], words[3].equals("running") ? "running" : "stopped");
        statuses.putIfAbsent(words[0], absent ? words[1] : words[2]);
        if (words[2].equals("failed")) {
          statuses.put(words[0], "failed");
        }
      }
    }
    Map<String, Value> services = new LinkedHashMap<>();
    states.forEach((name, state) ->
        services.put(
            name, service(name, state, statuses.getOrDefault(name, "unknown"), "systemd")));
    return services;
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    return facts(spec, found);
  }

  @Override
  public Map<String, Value> facts(Spec spec, Found found) {
    return Map.of("ansible_facts", Value.map(Map.of("services", Value.map(found.services()))));
  }
}
