package dev.plumb.builtin.facts;

import dev.plumb.host.text.MountEntry;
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
import dev.plumb.value.Wildcards;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads mounted and configured file systems as facts. */
public final class MountFactsModule
    implements ReadOnlyModule<MountFactsModule.Spec, List<Value.Entries>> {

  private static final ShellScript QUERY = ShellScript.of(MountFactsModule.class, "mount-facts.sh");

  /** What happens if a file system does not answer. */
  enum OnTimeout {
    ERROR,
    WARN,
    IGNORE
  }

  record Spec(
      @Arg(
              doc = "The devices to report, with the wildcards * and ?. Default: all.",
              example = "['/dev/*']")
          List<String> devices,
      @Arg(
              doc = "The types of file systems to report, with wildcards. Default: all.",
              example = "['ext*', xfs]")
          List<String> fstypes,
      @Arg(
              doc =
                  "The tables to read: paths, dynamic or mount for what is mounted, static for /etc/fstab, or all for both. Default: all.",
              example = "[static]")
          List<String> sources,
      @Arg(doc = "Whether aggregate_mounts lists each entry, also those of one mount point.")
          boolean includeAggregateMounts,
      @Arg(
              doc = "The time that each file system has to report its size.",
              example = "5",
              defaultValue = "60")
          Duration timeout,
      @Arg(
              doc =
                  "What a file system that exceeds the timeout causes. warn and ignore report it without sizes.",
              example = "ignore",
              defaultValue = "error")
          OnTimeout onTimeout,
      @Arg(
              doc =
                  "Accepted for Ansible compatibility; ignored: the kernel lists what is mounted.",
              example = "/bin/mount")
          Optional<Value> mountBinary) {

    List<String> tables() {
      return (sources.isEmpty() ? List.of("all") : sources)
          .stream()
              .flatMap(source ->
                  switch (source) {
                    case "all" -> Stream.of("/proc/mounts", "/etc/fstab");
                    case "dynamic", "mount" -> Stream.of("/proc/mounts");
                    case "static" -> Stream.of("/etc/fstab");
                    default -> Stream.of(source);
                  })
              .distinct()
              .toList();
    }

    boolean includes(MountEntry entry) {
      return matches(devices, entry.source()) && matches(fstypes, entry.type());
    }

    private static boolean matches(List<String> patterns, String name) {
      return patterns.isEmpty()
          || patterns.stream()
              .anyMatch(pattern -> Wildcards.compile(pattern).matcher(name).matches());
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "mount_facts",
            Spec.class,
            "Reads file systems as facts: ansible_facts.mount_points maps each mount point to its device, options and sizes.")
        .with(ModuleTrait.ADDS_FACTS);
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.reads(Resource.all("mount"));
  }

  @Override
  public Probe<List<Value.Entries>> probe(Spec spec) {
    String seconds = String.valueOf(Math.max(1, spec.timeout().toSeconds()));
    return Probe.output(
            QUERY.command(
                Stream.concat(Stream.of(seconds), spec.tables().stream()).toArray(String[]::new)))
        .flatMap(printed -> parse(spec, FactSections.parse(printed)));
  }

  private static Reading<List<Value.Entries>> parse(Spec spec, FactSections host) {
    MountDetails details = MountDetails.of(host);
    List<Value.Entries> mounts = new ArrayList<>();
    for (String table : spec.tables()) {
      for (String line : host.of("table " + table)) {
        Optional<MountEntry> entry = MountEntry.parse(line).filter(spec::includes);
        if (entry.isEmpty()) {
          continue;
        }
        if (spec.onTimeout() == OnTimeout.ERROR
            && host.of("usage").contains("late " + entry.get().path())) {
          return Reading.unreadable(
              "The file system at %s did not answer in time. To report it without sizes, set:\n    on_timeout: ignore"
                  .formatted(entry.get().path()));
        }
        mounts.add(
            details
                .describe(entry.get(), Value.nothing())
                .overriddenBy(
                    Value.object(
                        "ansible_context", Value.object("source", table, "source_data", line))));
      }
    }
    return Reading.of(mounts);
  }

  @Override
  public Map<String, Value> result(Spec spec, List<Value.Entries> mounts, List<Exec> ran) {
    return facts(spec, mounts);
  }

  @Override
  public Map<String, Value> facts(Spec spec, List<Value.Entries> mounts) {
    Map<String, Value> byPath = new LinkedHashMap<>();
    mounts.forEach(mount -> byPath.putIfAbsent(mount.get("mount").orElseThrow().toString(), mount));
    return Map.of(
        "ansible_facts",
        Value.object(
            "mount_points",
            byPath,
            "aggregate_mounts",
            spec.includeAggregateMounts() ? mounts : List.of()));
  }
}
