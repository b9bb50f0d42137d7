package dev.plumb.builtin.file;

import dev.plumb.change.Plan;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.EarlierTasks;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.Creation;
import dev.plumb.remote.Exec;
import dev.plumb.restore.Reversible;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps a file on the host as a template renders it: {@code copy}, after the rendering. */
public final class TemplateModule
    implements TaskModule<TemplateSpec, CopyFound>,
        ChangesFiles<TemplateSpec>,
        Reversible<TemplateSpec, CopyFound>,
        Creation.Source<TemplateSpec, CopyFound> {

  private final CopyModule copy = new CopyModule();

  @Override
  public ModuleInfo<TemplateSpec> info() {
    return ModuleInfo.of(
            "template",
            TemplateSpec.class,
            "Writes a file on the host from a FreeMarker template, or a directory from one of templates.")
        .with(ModuleTrait.CREATES_FILES, ModuleTrait.RENDERS_TEMPLATE);
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(TemplateSpec spec) {
    return copy.footprint(spec.asCopy());
  }

  @Override
  public Findings findings(TemplateSpec spec, CopyFound found) {
    return copy.findings(spec.asCopy(), found);
  }

  @Override
  public Probe<CopyFound> probe(TemplateSpec spec) {
    return copy.probe(spec.asCopy());
  }

  @Override
  public Probe<CopyFound> probeWithoutResult(TemplateSpec spec) {
    return copy.probeWithoutResult(spec.asCopy());
  }

  @Override
  public List<ChangedPath> targets(TemplateSpec spec) {
    return copy.targets(spec.asCopy());
  }

  @Override
  public CopyFound withPrerequisites(TemplateSpec spec, CopyFound found, EarlierTasks earlier) {
    return copy.withPrerequisites(spec.asCopy(), found, earlier);
  }

  @Override
  public Plan<CopyFound> plan(TemplateSpec spec, CopyFound found) {
    return copy.plan(spec.asCopy(), found);
  }

  @Override
  public List<Creation> creations(TemplateSpec spec, CopyFound found) {
    return copy.creations(spec.asCopy(), found);
  }

  @Override
  public List<Thing> things(TemplateSpec spec, CopyFound found) {
    return copy.things(spec.asCopy(), found);
  }

  @Override
  public Optional<UndoScope> undoScope(TemplateSpec spec, CopyFound before, CopyFound after) {
    return copy.undoScope(spec.asCopy(), before, after);
  }

  @Override
  public Map<String, Value> result(TemplateSpec spec, CopyFound found, List<Exec> ran) {
    return copy.result(spec.asCopy(), found, ran);
  }
}
