package dev.plumb.builtin.file.read;

import dev.plumb.change.Plan;
import dev.plumb.host.files.FileProblems;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ChangesNothing;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a file of the host into a variable. */
public final class SlurpModule implements TaskModule<SlurpModule.Spec, TextFile>, ChangesNothing {

  record Spec(
      @Arg(doc = "The file to read.", example = "/etc/hosts", aliases = "path") RemotePath src,
      @Arg(doc = "Whether to encode the content in Base64 (default: true).", example = "false")
          Optional<Boolean> armor) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "slurp",
        Spec.class,
        "Reads a file of the host into the registered variable's \"content\", in base64.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.reads(spec.src());
  }

  @Override
  public Probe<TextFile> probe(Spec spec) {
    // Some files of the kernel have a new content for each reader.
    return TextFile.probe(spec.src()).unshared();
  }

  @Override
  public Plan<TextFile> plan(Spec spec, TextFile file) {
    return file instanceof TextFile.Missing
        ? Plan.blocked(FileProblems.missingFile(spec.src(), "Create it in an earlier task."))
        : Plan.inSync();
  }

  @Override
  public Map<String, Value> result(Spec spec, TextFile file, List<Exec> ran) {
    boolean armor = spec.armor().orElse(true);
    return Map.of(
        "content",
        Value.text(
            armor ? Base64.getEncoder().encodeToString(file.content().toArray()) : file.text()),
        "encoding",
        Value.text(armor ? "base64" : "utf-8"),
        "source",
        Value.text(spec.src().value()));
  }
}
