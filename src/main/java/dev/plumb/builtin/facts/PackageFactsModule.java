package dev.plumb.builtin.facts;

import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.ReadOnlyModule;
import dev.plumb.module.Resource;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the installed packages as facts. */
public final class PackageFactsModule
    implements ReadOnlyModule<PackageFactsModule.Spec, Map<String, Value>> {

  record Spec(
      @Arg(doc = "The package managers to ask (default: the host's own).", example = "auto")
          List<String> manager,
      @Arg(
              doc = "first ends with the first manager that has packages, all asks each.",
              example = "first",
              defaultValue = "first")
          String strategy) {

    /** Returns the strategy and the managers, by the script's names. */
    String[] arguments() {
      List<String> named =
          !manager.isEmpty()
              ? manager.stream()
                  .map(name ->
                      name.toLowerCase(Locale.ROOT).replaceFirst("^(dnf5?|yum|zypper)$", "rpm"))
                  .toList()
              : List.of("auto");
      Stream<String> usual =
          Stream.of("apt", "rpm", "apk", "pacman").filter(_ -> named.contains("auto"));
      return Stream.concat(
              Stream.of(strategy),
              Stream.concat(named.stream().filter(name -> !name.equals("auto")), usual).distinct())
          .toArray(String[]::new);
    }
  }

  private static final ShellScript QUERY =
      ShellScript.of(PackageFactsModule.class, "package-facts-query.sh");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "package_facts",
            Spec.class,
            "Reads the installed packages as facts: ansible_facts.packages maps each name to a list"
                + " with version, release and arch.")
        .with(ModuleTrait.ADDS_FACTS);
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.reads(Resource.all(Resource.PACKAGE));
  }

  @Override
  public Probe<Map<String, Value>> probe(Spec spec) {
    return Probe.of(QUERY.command(spec.arguments()), PackageFactsModule::parse);
  }

  static Reading<Map<String, Value>> parse(Exec.Exited answer) {
    if (!answer.succeeded()) {
      return Reading.unreadable("The packages could not be listed: " + answer.err().strip());
    }
    List<String> lines = answer.out().lines().toList();
    Map<String, List<Value>> packages = new LinkedHashMap<>();
    String source = "";
    for (String line : lines) {
      String[] fields = line.split("\t", -1);
      if (fields.length == 1) {
        source = line;
      } else if (fields[0].equals("installed")) {
        packages
            .computeIfAbsent(fields[1], _ -> new ArrayList<>())
            .add(
                Value.map(
                    Map.of(
                        "name", Value.text(fields[1]),
                        "version", Value.text(fields[2]),
                        "release", Value.text(fields[3]),
                        "arch", Value.text(fields[4]),
                        "source", Value.text(source))));
      }
    }
    Map<String, Value> values = new LinkedHashMap<>();
    packages.forEach((name, versions) -> values.put(name, Value.list(versions)));
    return Reading.of(values);
  }

  @Override
  public Map<String, Value> result(Spec spec, Map<String, Value> packages, List<Exec> ran) {
    return facts(spec, packages);
  }

  @Override
  public Map<String, Value> facts(Spec spec, Map<String, Value> packages) {
    return Map.of("ansible_facts", Value.map(Map.of("packages", Value.map(packages))));
  }
}
