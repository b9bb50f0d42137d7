package dev.plumb.builtin.git;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Language;
import dev.plumb.host.files.FileErrors;
import dev.plumb.host.files.FileOptions;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.PlacementScript;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Manages a setting in git's configuration. */
public final class GitConfigModule implements TaskModule<GitConfigModule.Spec, List<String>> {

  /** The configuration file. */
  enum ConfigScope {
    FILE,
    LOCAL,
    GLOBAL,
    SYSTEM
  }

  /** What happens to other values of the setting. */
  enum AddMode {
    ADD,
    REPLACE_ALL
  }

  record Spec(
      @Arg(doc = "The setting.", example = "user.email") String name,
      @Arg(
              doc = "Its value. Without one, the task only reads the setting.",
              example = "deploy@example.com")
          Optional<String> value,
      @Arg(doc = "Whether the setting exists.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(
              doc =
                  "The configuration: of the host, of the user that the task runs as, of a"
                      + " repository, or a file.",
              example = "global",
              defaultValue = "system")
          ConfigScope scope,
      @Arg(doc = "With scope local: the repository.", example = "/srv/app")
          Optional<RemotePath> repo,
      @Arg(doc = "With scope file: the file.", example = "/etc/gitconfig.d/proxy")
          Optional<RemotePath> file,
      @Arg(
              doc = "Whether the value replaces all others of the setting or is one of several.",
              example = "add",
              defaultValue = "replace-all")
          AddMode addMode,
      Language language) {

    Spec {
      value = value.filter(text -> !text.isEmpty());
      if (!name.contains(".")) {
        throw new IllegalArgumentException(
            "must have a \"name\" with a section, such as \"user.%s\"".formatted(name));
      }
      if (scope == ConfigScope.LOCAL != repo.isPresent()
          || scope == ConfigScope.FILE != file.isPresent()) {
        throw new IllegalArgumentException(
            "must have \"repo\" with the scope local, \"file\" with the scope file, and neither"
                + " with others");
      }
    }

    /** A change of the configuration. */
    Step step(String... words) {
      return new Step.Run(file.map(path -> edit(path, words)).orElseGet(() -> git(words)));
    }

    /** git would follow a link at the path, which may be another user's. */
    private static Command edit(RemotePath path, String... words) {
      FileOptions options =
          new FileOptions(
              path, Permissions.NONE, new WriteOptions(false, false), Optional.empty(), true, true);
      return PlacementScript.withHooks("git config", EDIT, path.value(), options, Optional.empty())
          .withEnvironment(
              Map.of(
                  "PLUMB_ACTION", words[0],
                  "PLUMB_NAME", words[1],
                  "PLUMB_VALUE", words.length > 2 ? words[2] : ""));
    }

    Command git(String... words) {
      return new CommandBuilder("git")
          .option("-C", repo)
          .add("config")
          .add("--" + scope.name().toLowerCase(Locale.ROOT))
          .add(words)
          .build();
    }
  }

  private static final String EDIT =
      """
      fill() { [ ! -e "$source" ] || contents "$source"; }
      received() {
        set -- "$PLUMB_ACTION" "$PLUMB_NAME"
        [ -z "$PLUMB_VALUE" ] || set -- "$@" "$PLUMB_VALUE"
        git config --file "$staged_file" "$@" || exit 1
      }
      """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("git_config", Spec.class, "Manages a setting in git's configuration.");
  }

  private static final String QUERY =
      "# git config\n"
          + FileErrors.EXISTS
          + """
          is_file "$1" || exit 1
          exec git config --null --file "$1" --get-all "$2"
          """;

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(
                    Resource.of(
                        "git setting",
                        List.of(spec.scope(), spec.repo(), spec.file(), spec.name())),
                    spec.state())
                .with("value", spec.value()))
        .with(PathUse.Access.NEEDS, spec.repo().stream())
        .with(PathUse.Access.EDITS, spec.file().stream())
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Footprint footprint(Spec spec, List<String> found) {
    Footprint all = footprint(spec).storedIn(RemotePath.of("/etc/gitconfig"));
    return spec.repo().map(repo -> all.storedIn(repo.child(".git").child("config"))).orElse(all);
  }

  @Override
  public Probe<List<String>> probe(Spec spec) {
    return Probe.of(
        spec.file()
            .map(file -> Command.shell(QUERY, file.value(), spec.name()))
            .orElseGet(() -> spec.git("--null", "--get-all", spec.name())),
        answer ->
            answer.succeeded() || (answer.status() == 1 && answer.err().isBlank())
                ? Reading.of(values(answer.out()))
                : Reading.unreadable(
                    "git's configuration could not be read: " + answer.err().strip()));
  }

  private static List<String> values(String out) {
    return out.isEmpty() ? List.of() : List.of(out.substring(0, out.length() - 1).split("\0", -1));
  }

  @Override
  public Plan<List<String>> plan(Spec spec, List<String> now) {
    if (spec.state() == Presence.ABSENT) {
      return Plan.converge(spec.name(), now, List.of(), spec.step("--unset-all", spec.name()));
    }
    if (spec.value().isEmpty()) {
      return Plan.inSync();
    }
    String value = spec.value().get();
    if (spec.addMode() == AddMode.REPLACE_ALL) {
      return Plan.converge(
          spec.name(), now, List.of(value), spec.step("--replace-all", spec.name(), value));
    }
    List<String> more = new ArrayList<>(now);
    if (!now.contains(value)) {
      more.add(value);
    }
    return Plan.converge(spec.name(), now, more, spec.step("--add", spec.name(), value));
  }

  @Override
  public Map<String, Value> result(Spec spec, List<String> now, List<Exec> ran) {
    return Map.of("config_value", Value.text(now.isEmpty() ? "" : now.getLast()));
  }

  @Override
  public Map<String, Value> result(
      Spec spec, List<String> before, List<String> after, List<Exec> ran) {
    Map<String, Value> result = new LinkedHashMap<>(result(spec, after, ran));
    if (AnsibleRule.RESULT_HAS_DIFF.appliesTo(spec.language())
        && plan(spec, before) instanceof Plan.Needed<List<String>>(var _, var desired)) {
      result.put("diff", Value.object("before", inDiff(before), "after", inDiff(desired)));
    }
    return result;
  }

  /** Ansible has a line for one value or none, and a list for several. */
  private static Value inDiff(List<String> values) {
    return values.size() > 1 ? Value.texts(values) : Value.text(String.join("", values) + "\n");
  }
}
