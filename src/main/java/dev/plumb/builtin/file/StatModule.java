package dev.plumb.builtin.file;

import dev.plumb.host.files.FileEntry;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.ReadOnlyModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports the entry at a path; changes nothing. */
public final class StatModule implements ReadOnlyModule<StatSpec, StatFound> {

  /** Prints what the user may do with each path, such as "rx", where a link leads, and the path. */
  private static final String ACCESS =
      """
      # access to
      for path; do
        for right in r w x; do
          [ ! "-$right" "$path" ] || printf %s "$right"
        done
        echo
        [ ! -L "$path" ] || readlink -f -- "$path"
        printf '%s\\0' "$path"
      done
      """;

  @Override
  public ModuleInfo<StatSpec> info() {
    return ModuleInfo.of(
        "stat",
        StatSpec.class,
        "Reports the state of a path as the registered variable's \"stat\".");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(StatSpec spec) {
    return Footprint.NONE.with(
        PathUse.of(PathUse.Access.READS, spec.path())
            .withPermissions(EnumSet.allOf(PathUse.Permission.class)));
  }

  @Override
  public Findings findings(StatSpec spec, StatFound found) {
    return Findings.NONE.with(spec.path(), found.entry().finding(found.digest()));
  }

  @Override
  public Probe<StatFound> probe(StatSpec spec) {
    String path = spec.path().value();
    Probe<FileEntry> entry =
        spec.follow() ? FileEntry.probeFollowingLinks(path) : FileEntry.probe(path);
    return Probe.combine(
        entry,
        spec.getChecksum()
            ? spec.checksumAlgorithm().probeIfReadable(spec.path())
            : Probe.constant(Optional.empty()),
        Probe.output(Command.ofMergeable(List.of("/bin/sh", "-c", ACCESS, "sh"), path))
            .map(out -> out.substring(0, out.length() - path.length() - 1)),
        StatDetails.probe(spec),
        StatFound::new);
  }

  @Override
  public Map<String, Value> result(StatSpec spec, StatFound found, List<Exec> ran) {
    return Map.of("stat", found.toValue(spec.path().value()));
  }
}
