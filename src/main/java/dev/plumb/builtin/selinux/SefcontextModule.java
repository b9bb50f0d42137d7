package dev.plumb.builtin.selinux;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.state.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Manages the SELinux contexts that files get when they are labelled. */
public final class SefcontextModule implements TaskModule<SefcontextModule.Spec, Semanage> {

  /** Kinds of files, by their letters in semanage. */
  enum FileType {
    A("all files"),
    B("block device"),
    C("character device"),
    D("directory"),
    F("regular file"),
    L("symbolic link"),
    P("named pipe"),
    S("socket");

    private final String listed;

    FileType(String listed) {
      this.listed = listed;
    }
  }

  record Spec(
      @Arg(
              doc = "The files, as a regular expression for their whole path.",
              example = "/srv/web(/.*)?",
              aliases = "path")
          String target,
      @Arg(
              doc =
                  "The kind of files: a for all, b and c for devices, d for directories, f for"
                      + " files, l for links, p for pipes, s for sockets.",
              example = "d",
              defaultValue = "a")
          FileType ftype,
      @Arg(doc = "Their type.", example = "httpd_sys_content_t") Optional<String> setype,
      @Arg(
              doc = "A path whose contexts apply to the target as well, instead of a type.",
              example = "/var/www",
              aliases = "equal")
          Optional<String> substitute,
      @Arg(doc = "Their SELinux user.", example = "system_u") Optional<String> seuser,
      @Arg(doc = "Their level.", example = "s0", aliases = "serange") Optional<String> selevel,
      @Arg(
              doc =
                  "Whether there is such a rule. Existing files keep their context until restorecon"
                      + " runs.",
              example = "absent",
              defaultValue = "present")
          Presence state,
      @Arg(doc = "Whether the kernel reads the policy again.", defaultValue = "true")
          boolean reload,
      @Arg(doc = "Whether to change the policy also if SELinux is disabled.")
          boolean ignoreSelinuxState)
      implements StatesEffects {

    Spec {
      if (!target.matches("/\\S*")) {
        throw new IllegalArgumentException(
            "must have an absolute \"target\" without spaces, but was given \"" + target + "\"");
      }
      if (state == Presence.PRESENT && setype.isPresent() == substitute.isPresent()) {
        throw new IllegalArgumentException("must have either \"setype\" or \"substitute\"");
      }
      if (substitute.isPresent()
          && (ftype != FileType.A || seuser.isPresent() || selevel.isPresent())) {
        throw new IllegalArgumentException(
            "takes \"substitute\" without \"ftype\", \"seuser\" and \"selevel\"");
      }
      for (Optional<String> part : List.of(setype, seuser, selevel)) {
        if (!part.orElse("x").matches("[\\w<][\\w.:,<>-]*")) {
          throw new IllegalArgumentException(
              "must have parts of a context such as httpd_sys_content_t, but was given \""
                  + part.get()
                  + "\"");
        }
      }
      if (!substitute.orElse("/").matches("/\\S*")) {
        throw new IllegalArgumentException("must have an absolute \"substitute\" without spaces");
      }
    }

    private CommandBuilder semanage(String action) {
      return new CommandBuilder("semanage", "fcontext")
          .addIf(!reload, "-N")
          .add(action)
          .addIf(ftype != FileType.A, "-f", ftype.name().toLowerCase(Locale.ROOT));
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "the SELinux context of " + target);
    }
  }

  private static final Pattern CONTEXT =
      Pattern.compile(
          "(\\S+)\\s+(\\w+ \\w+|\\w+)\\s+([^:\\s]+)(?::[^:]*:([^:\\s]*)(?::(\\S+))?)?\\s*");

  /** In place of a context: such files are not labelled. */
  private static final String NONE = "<<None>>";

  /** A rule in the list of semanage. */
  private record Rule(String user, String type, String level) {
    String text() {
      return user.isEmpty() ? type : "%s:%s:%s".formatted(user, type, level).replaceFirst(":$", "");
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "sefcontext",
        Spec.class,
        "Manages the SELinux context that files get from the policy, by their path.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(Resource.of("SELinux file context", spec.target()), spec.state())
                .with("setype", spec.setype())
                .with("substitute", spec.substitute())
                .with("seuser", spec.seuser())
                .with("selevel", spec.selevel()))
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<Semanage> probe(Spec spec) {
    return Semanage.probe("fcontext", spec.target() + " ");
  }

  @Override
  public Plan<Semanage> plan(Spec spec, Semanage found) {
    return found.plan(spec.ignoreSelinuxState(), records -> plan(spec, records));
  }

  private static Plan<Semanage> plan(Spec spec, Semanage.Records records) {
    Optional<Rule> rule = rule(spec, records.all());
    Optional<String> substitute = substitute(spec, records.all());
    if (spec.state() == Presence.ABSENT) {
      return remove(spec, records, rule, substitute);
    }
    if (spec.substitute().isPresent()) {
      String wanted = spec.substitute().get();
      return substitute.equals(Optional.of(wanted))
          ? Plan.inSync()
          : Plan.of(
              List.of(
                  Change.of(
                      "contexts",
                      substitute.map(path -> "as " + path).orElse("own"),
                      "as " + wanted,
                      spec.semanage(substitute.isPresent() ? "-m" : "-a")
                          .add("-e", wanted, "--", spec.target())
                          .uninterruptedStep())),
              with(records, spec.target() + " = " + wanted));
    }
    String type = spec.setype().orElseThrow();
    Rule wanted =
        type.equalsIgnoreCase(NONE)
            ? new Rule("", NONE, "")
            : new Rule(
                spec.seuser()
                    .or(() -> rule.map(Rule::user).filter(user -> !user.isEmpty()))
                    .orElse("system_u"),
                type,
                spec.selevel().or(() -> rule.map(Rule::level)).orElse("s0"));
    return rule.equals(Optional.of(wanted))
        ? Plan.inSync()
        : Plan.of(
            List.of(
                Change.of(
                    "context",
                    rule.map(Rule::text).orElse("absent"),
                    wanted.text(),
                    spec.semanage(rule.isPresent() ? "-m" : "-a")
                        .add("-t", type)
                        .option("-s", spec.seuser())
                        .option("-r", spec.selevel())
                        .add("--", spec.target())
                        .uninterruptedStep())),
            with(
                records,
                "%s %s %s"
                    .formatted(
                        spec.target(),
                        spec.ftype().listed,
                        wanted.text().replaceFirst(":", ":object_r:"))));
  }

  private static Plan<Semanage> remove(
      Spec spec, Semanage.Records records, Optional<Rule> rule, Optional<String> substitute) {
    if (substitute.isPresent()) {
      return Plan.of(
          List.of(
              Change.of(
                  "contexts",
                  "as " + substitute.get(),
                  "own",
                  spec.semanage("-d")
                      .add("-e", substitute.get(), "--", spec.target())
                      .uninterruptedStep())),
          new Semanage.Records(records.enabled(), List.of(), List.of()));
    }
    if (rule.isEmpty()) {
      return Plan.inSync();
    }
    return rule(spec, records.local()).isEmpty()
        ? Plan.failed(
            "Rule is part of the policy",
            "The context of %s comes with the policy, which can be changed but not removed."
                .formatted(spec.target()))
        : Plan.of(
            List.of(
                Change.of(
                    "context",
                    rule.get().text(),
                    "absent",
                    spec.semanage("-d").add("--", spec.target()).uninterruptedStep())),
            new Semanage.Records(records.enabled(), List.of(), List.of()));
  }

  private static Semanage with(Semanage.Records records, String line) {
    return new Semanage.Records(records.enabled(), List.of(line), List.of(line));
  }

  private static Optional<Rule> rule(Spec spec, List<String> lines) {
    List<Rule> found = new ArrayList<>();
    for (String line : lines) {
      Matcher rule = CONTEXT.matcher(line);
      if (rule.matches()
          && rule.group(1).equals(spec.target())
          && rule.group(2).equals(spec.ftype().listed)) {
        found.add(
            rule.group(4) == null
                ? new Rule("", rule.group(3), "")
                : new Rule(
                    rule.group(3), rule.group(4), Optional.ofNullable(rule.group(5)).orElse("")));
      }
    }
    return found.isEmpty() ? Optional.empty() : Optional.of(found.getLast());
  }

  private static Optional<String> substitute(Spec spec, List<String> lines) {
    String start = spec.target() + " = ";
    return lines.stream()
        .filter(line -> line.startsWith(start))
        .map(line -> line.substring(start.length()).strip())
        .findFirst();
  }
}
