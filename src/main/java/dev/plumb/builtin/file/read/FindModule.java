package dev.plumb.builtin.file.read;

import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ReadOnlyModule;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;

/** Lists files of the host that match conditions; changes nothing. */
public final class FindModule implements ReadOnlyModule<FindSpec, FoundFiles> {

  @Override
  public ModuleInfo<FindSpec> info() {
    return ModuleInfo.of(
        "find",
        FindSpec.class,
        "Lists files of the host that match conditions, as the registered variable's \"files\".");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(FindSpec spec) {
    Footprint footprint = Footprint.NONE;
    for (RemotePath path : spec.paths()) {
      footprint = footprint.readsTree(path);
    }
    return footprint;
  }

  @Override
  public Probe<FoundFiles> probe(FindSpec spec) {
    return FoundFiles.probe(spec);
  }

  @Override
  public Map<String, Value> result(FindSpec spec, FoundFiles found, List<Exec> ran) {
    List<Value> files =
        found.files().stream()
            .filter(found::accepts)
            .limit(spec.limit().orElse(Integer.MAX_VALUE))
            .map(file -> file.toValue(found.digests(), spec.language()))
            .toList();
    return Map.of(
        "files",
        Value.list(files),
        "matched",
        Value.number(files.size()),
        "examined",
        Value.number(found.files().size()),
        "skipped_paths",
        Value.map(found.skipped()),
        "msg",
        Value.text(
            found.skipped().isEmpty()
                ? "All paths examined"
                : "Not all paths examined; see skipped_paths"));
  }
}
