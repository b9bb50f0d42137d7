package dev.plumb.builtin.control;

import dev.plumb.module.Arg;
import dev.plumb.module.Effect;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the tasks of a file whose name is known only when the task runs. */
public final class IncludeTasksModule implements ControlModule<IncludeTasksModule.Spec> {

  record Spec(
      @Arg(
              doc = "The file, relative to the including file or to the tasks of the role.",
              example = "${ansible_distribution}.yml",
              freeForm = true)
          String file,
      @Arg(
              doc =
                  "Keywords for the included tasks. Those next to the module, except for \"vars\","
                      + " then apply only to the include itself.",
              example = "{tags: [install]}")
          Optional<Value.Entries> apply) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "include_tasks",
            Spec.class,
            "Runs the tasks of a file, once for each item if the task has a loop.")
        .alias("include")
        .with(ModuleTrait.INCLUDES_TASKS);
  }

  @Override
  public List<Effect> effects(Spec spec) {
    Map<String, String> target = new LinkedHashMap<>(Map.of("file", spec.file()));
    addTags(spec.apply(), target);
    return List.of(new Effect.ReadInclude(target));
  }

  /** Of the applied keywords, only tags with the variables of the task are left at this point. */
  static void addTags(Optional<Value.Entries> apply, Map<String, String> target) {
    apply
        .flatMap(keywords -> keywords.get("tags"))
        .ifPresent(tags ->
            tags.forEachScalar(
                tag -> target.merge("tags", tag.toString(), (one, other) -> one + "," + other)));
  }
}
