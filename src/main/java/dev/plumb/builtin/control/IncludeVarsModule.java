package dev.plumb.builtin.control;

import dev.plumb.module.Arg;
import dev.plumb.module.Effect;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sets the variables of a file whose name is known only when the task runs. */
public final class IncludeVarsModule implements ControlModule<IncludeVarsModule.Spec> {

  enum HashBehaviour {
    REPLACE,
    MERGE
  }

  record Spec(
      @Arg(
              doc = "The file, relative to the including file or to the vars of the role.",
              example = "${ansible_distribution}.yml",
              freeForm = true)
          Optional<String> file,
      @Arg(
              doc =
                  "A directory; sets the variables of all its files, in the order of their names.",
              example = "vars/common")
          Optional<String> dir,
      @Arg(
              doc = "Only files of \"dir\" whose names contain a match of this regular expression.",
              example = "'\\.yml$'")
          Optional<String> filesMatching,
      @Arg(doc = "Names of files of \"dir\" to omit.", example = "[secrets.yml]")
          List<String> ignoreFiles,
      @Arg(
              doc = "The number of levels of \"dir\" to read; 0 for all.",
              example = "1",
              defaultValue = "0")
          int depth,
      @Arg(
              doc =
                  "The extensions of the files to read from \"dir\". Default: yaml, yml and json.",
              example = "[yml, '']")
          Optional<List<String>> extensions,
      @Arg(doc = "Whether files with other extensions are omitted; otherwise they are an error.")
          boolean ignoreUnknownExtensions,
      @Arg(
              doc = "What happens to existing mappings of the same names.",
              example = "merge",
              defaultValue = "replace")
          HashBehaviour hashBehaviour,
      @Arg(doc = "A single variable to hold all of them as a mapping.", example = "settings")
          Optional<String> name) {

    Spec {
      if (file.isPresent() == dir.isPresent()) {
        throw new IllegalArgumentException("must have either \"file\" or \"dir\"");
      }
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "include_vars", Spec.class, "Sets the variables of a file for the rest of the run.")
        .with(ModuleTrait.INCLUDES_VARS);
  }

  @Override
  public List<Effect> effects(Spec spec) {
    Map<String, String> target = new LinkedHashMap<>();
    spec.file().ifPresent(file -> target.put("file", file));
    spec.dir().ifPresent(dir -> target.put("dir", dir));
    spec.filesMatching().ifPresent(regex -> target.put("files_matching", regex));
    if (!spec.ignoreFiles().isEmpty()) {
      target.put("ignore_files", String.join(",", spec.ignoreFiles()));
    }
    target.put("depth", String.valueOf(spec.depth()));
    spec.extensions().ifPresent(all -> target.put("extensions", String.join(",", all)));
    target.put("ignore_unknown_extensions", String.valueOf(spec.ignoreUnknownExtensions()));
    target.put("hash_behaviour", spec.hashBehaviour() == HashBehaviour.MERGE ? "merge" : "replace");
    spec.name().ifPresent(name -> target.put("name", name));
    return List.of(new Effect.ReadInclude(target));
  }
}
