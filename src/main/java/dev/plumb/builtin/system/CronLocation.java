package dev.plumb.builtin.system;

import dev.plumb.builtin.system.CronModule.State;
import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Language;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.TextFile;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Footprint;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Where a crontab is: in the spool of a user, or in a file.
 *
 * @param cronFile a name in /etc/cron.d, or a path
 */
record CronLocation(Optional<UserName> user, Optional<String> cronFile) {

  private static final String TABLE = "crontab";
  private static final String VARIABLE = "cron variable";

  /** Prints the path of the copy, which only its owner can read. */
  private static final String BACKUP =
      """
      # back up crontab
      file=$(mktemp "${TMPDIR:-/tmp}/crontab.XXXXXXXX") && cat >"$file" && printf %s "$file"
      """;

  /** Ansible accepts any name, although not every cron reads such a file. */
  static void checkName(Optional<String> cronFile, Language language) {
    String name =
        AnsibleRule.CRON_FILE_WITH_ANY_NAME.appliesTo(language)
            ? "[^./\\p{Cntrl}][^/\\p{Cntrl}]*"
            : "[\\w-][\\w.-]*";
    if (cronFile.isPresent() && !cronFile.get().matches("/.+|" + name)) {
      throw new IllegalArgumentException(
          "needs a path or a name in /etc/cron.d in \"cron_file\", but was given \"%s\""
              .formatted(cronFile.get()));
    }
  }

  Optional<RemotePath> file() {
    return cronFile.map(file -> RemotePath.of(file.startsWith("/") ? file : "/etc/cron.d/" + file));
  }

  Footprint footprint(ResourceUse entry) {
    return Footprint.NONE
        .with(entry)
        .with(
            user.stream()
                .map(name ->
                    ResourceUse.of(ResourceUse.Access.NEEDS, Resource.of(Resource.USER, name))))
        .with(PathUse.Access.EDITS, file().stream())
        .with(Footprint.Reach.OTHER_FILES);
  }

  /** Adds where Debian and Red Hat keep the crontab of a user, who is usually root. */
  Footprint withSpool(Footprint footprint) {
    String name = user.map(UserName::value).orElse("root");
    return cronFile.isPresent()
        ? footprint
        : footprint
            .storedIn(RemotePath.of("/var/spool/cron/crontabs/" + name))
            .storedIn(RemotePath.of("/var/spool/cron/" + name));
  }

  Probe<State> probe() {
    return file().isPresent()
        ? TextFile.probe(file().get()).map(file -> new State.Table(Crontab.of(file.content())))
        : Probe.of(crontab("-l"), this::parse);
  }

  Reading<State> parse(Exec.Exited crontab) {
    String error = crontab.err().strip();
    // The second message is BusyBox's.
    if (crontab.succeeded()
        || error.startsWith("no crontab for ")
        || error.matches("crontab: can't open '[^/]*': No such file or directory")) {
      return Reading.of(new State.Table(Crontab.of(crontab.stdout())));
    }
    if (crontab.status() == 127) {
      return Reading.of(new State.NoCron());
    }
    return user.isPresent() && error.endsWith("unknown")
        ? Reading.of(new State.NoUser(user.get()))
        : Reading.unreadable("crontab could not list the jobs: " + error);
  }

  private Command crontab(String action) {
    return new CommandBuilder("crontab").option("-u", user).add(action).build();
  }

  /** Returns the plan for the table, or the reason why the host has none. */
  static Plan<State> plan(State found, Presence state, Function<Crontab, Plan<State>> edit) {
    return switch (found) {
      case State.Table(Crontab table) -> edit.apply(table);
      case State.NoCron _, State.NoUser _ when state == Presence.ABSENT -> Plan.inSync();
      case State.NoCron _ ->
          Plan.blocked(
              "Cron is not installed",
              "The host has no program crontab. Install it in an earlier task:\n    apt: name=cron");
      case State.NoUser(UserName name) ->
          Plan.blocked(
              "User does not exist",
              "The host has no user %s to own a crontab. Create the user in an earlier task, with module user."
                  .formatted(name));
    };
  }

  /**
   * Returns the plan that replaces the table.
   *
   * @param line finds the line of the task in a table
   */
  Plan<State> replace(
      Crontab table,
      Crontab edited,
      String property,
      Function<Crontab, Optional<String>> line,
      boolean backup) {
    if (edited.equals(table)) {
      return Plan.inSync();
    }
    Function<Crontab, String> shown =
        line.andThen(found ->
            found.map(text -> Bytes.ofLines(List.of(text)).utf8().strip()).orElse("absent"));
    Step[] steps =
        backup
            ? new Step[] {
              new Step.Run(Command.shell(BACKUP).withInput(table.text())), write(edited)
            }
            : new Step[] {write(edited)};
    Change change = Change.of(property, shown.apply(table), shown.apply(edited), steps);
    return Plan.of(
        List.of(
            file()
                .map(file ->
                    change.withFileText(
                        new FileText(
                            file,
                            Optional.of(new Content.Inline(table.text())),
                            new Content.Inline(edited.text()))))
                .orElse(change)),
        new State.Table(edited));
  }

  /** Returns the lines of a user's table, which the last step gives to crontab. */
  List<ShowsLines.Lines> lines(State found, Change change) {
    return file().isEmpty()
            && found instanceof State.Table(Crontab table)
            && !change.steps().isEmpty()
            && change.steps().getLast() instanceof Step.Run(Command command)
        ? List.of(
            new ShowsLines.Lines.Edited(
                "crontab" + user.map(name -> " of " + name).orElse(""),
                table.text(),
                command.input()))
        : List.of();
  }

  private Step write(Crontab table) {
    if (file().isEmpty()) {
      return new Step.Run(crontab("-").withInput(table.text()));
    }
    return table.lines().stream().allMatch(String::isBlank)
        ? FileCommands.remove(file().get(), false)
        : Step.Write.of(file().get(), new Content.Inline(table.text()), Optional.empty());
  }

  /** Returns the names in the table, and the path of a backup that the first step has printed. */
  static Map<String, Value> result(State state, boolean backup, List<Exec> ran) {
    Crontab table = state instanceof State.Table(Crontab found) ? found : new Crontab(List.of());
    Map<String, Value> result =
        new LinkedHashMap<>(
            Value.object(
                    "jobs",
                    table.jobNames(),
                    "envs",
                    table.variableNames(),
                    "vars",
                    table.variableNames())
                .map());
    if (backup && !ran.isEmpty() && ran.getFirst() instanceof Exec.Exited copy) {
      result.put("backup_file", Value.text(copy.out()));
    }
    return result;
  }

  /** Returns a job or a variable. */
  List<Thing> things(State state, boolean isVariable, String name) {
    String value =
        !(state instanceof State.Table(Crontab table))
            ? Thing.ABSENT
            : (isVariable ? table.variable(name) : table.job(name)).orElse(Thing.ABSENT);
    // Whether a task names the user that it runs as does not change the table.
    String owner =
        user.filter(each -> cronFile.isEmpty() && !each.equals(UserName.ROOT))
            .map(UserName::value)
            .orElse("");
    return List.of(
        new Thing(
            "cron",
            isVariable ? VARIABLE : "cron job",
            name + (owner.isEmpty() ? "" : " of " + owner),
            file().map(RemotePath::value).orElse(""),
            List.of(owner, name),
            value,
            ""));
  }

  UndoScope undoScope(State before, State after) {
    return file().isPresent()
        ? UndoScope.ofFiles(file().stream())
        : UndoScope.of(table(before), table(after));
  }

  private Thing table(State state) {
    String owner = user.filter(each -> !each.equals(UserName.ROOT)).map(UserName::value).orElse("");
    return new Thing(
        "cron",
        TABLE,
        "of " + user.map(UserName::value).orElse("the user"),
        "",
        List.of(owner),
        state instanceof State.Table(Crontab table) ? table.text().text() : Thing.ABSENT,
        "");
  }

  private Restorer.Found withoutLine(State state, Thing line) {
    Crontab table = state instanceof State.Table(Crontab found) ? found : new Crontab(List.of());
    Crontab edited = table.withoutLine(line.address().get(1), line.address().get(2));
    State after = new State.Table(edited);
    return new Restorer.Found(
        line.with(Thing.presence(!edited.equals(table))),
        edited.equals(table)
            ? Plan.inSync()
            : Plan.of(List.of(Change.of("line", "present", "absent", write(edited))), after),
        undoScope(state, after));
  }

  static Probe<Restorer.Found> restore(Thing left, Thing desired) {
    CronLocation at =
        new CronLocation(
            Optional.of(left.address().getFirst())
                .filter(name -> !name.isEmpty())
                .map(UserName::of),
            Optional.of(left.file()).filter(name -> !name.isEmpty()));
    if (left.kind().equals(TABLE)) {
      Step step =
          desired.isAbsent()
              ? new Step.Run(at.crontab("-r"))
              : at.write(Crontab.of(Bytes.utf8(desired.value())));
      return at.probe()
          .map(state ->
              Restorer.Found.of(
                  at.table(state),
                  desired,
                  Change.of("content", "of the run", "as before", step)
                      .describedAs("content", "as the run left it", "as it was before")));
    }
    if (left.kind().equals(Thing.CRONTAB_LINE)) {
      return at.probe().map(state -> at.withoutLine(state, left));
    }
    Map<String, Value> args =
        new HashMap<>(
            Value.object(
                    "name",
                    left.address().get(1),
                    "env",
                    left.kind().equals(VARIABLE),
                    "state",
                    "absent")
                .map());
    at.user.ifPresent(name -> args.put("user", Value.text(name.value())));
    at.cronFile.ifPresent(name -> args.put("cron_file", Value.text(name)));
    return ProbedCall.restoring(left, new CronModule(), Value.map(args));
  }
}
