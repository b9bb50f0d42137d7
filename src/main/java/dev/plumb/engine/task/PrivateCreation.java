package dev.plumb.engine.task;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.prepare.MisreadValues;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.SecretContents;
import dev.plumb.engine.session.HostText;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.internal.BuiltIn;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.module.internal.CopiesHostFiles;
import dev.plumb.module.internal.PlacesContents;
import dev.plumb.module.internal.SpecValues;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.FileSource;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps other users from reading a new file that has a secret or a private source, whichever module
 * creates it. A declared mode and an existing file stay as they are.
 */
record PrivateCreation(ModuleCall<?, ?> call, HostTask task) {

  private static final ShellScript READERS = ShellScript.of(PrivateCreation.class, "new-file.sh");
  private static final ShellScript SOURCES =
      ShellScript.of(PrivateCreation.class, "private-sources.sh");

  /** With the summary of a rule, the check before an apply stops the host. */
  private static final String MISSING_MODE = LintRule.MISSING_MODE.summary();

  private static final Set<String> READ_BY_ROOT =
      Set.of("/etc/cron.d", "/etc/docker", "/etc/systemd/system/docker.service.d");

  private enum Reason {
    KEY("it has a private key"),
    SECRET("it has a secret"),
    SOURCE("other users cannot read its source");

    private final String words;

    Reason(String words) {
      this.words = words;
    }
  }

  private record Candidate(NewFile file, Reason reason) {}

  /**
   * What the host has where a file goes.
   *
   * @param reader why another account may have to read it, or empty
   * @param isClosed whether other users cannot enter its directory
   * @param isCertain false if an earlier task of a check may create the file
   */
  private record Site(boolean exists, String reader, boolean isClosed, boolean isCertain) {
    static final Site OF_CONTROL_MACHINE = new Site(false, "", false, true);
  }

  private record Answers(boolean hasPrivateSource, List<Site> sites) {}

  /** Returns whether {@link #protect} may alter these changes. */
  boolean concerns(List<Change> changes) {
    return !candidates(changes).isEmpty() || exposed(changes).isPresent();
  }

  /** Returns the plan with private modes, or a refusal if one would lock a reader out. */
  <T> Plan<T> protect(Plan<T> plan, HostCall<?, T> onHost) {
    List<Change> changes =
        switch (plan) {
          case Plan.Needed<T> needed -> needed.changes();
          case Plan.Action<T> action -> action.changes();
          default -> List.of();
        };
    Optional<RemotePath> exposed = exposed(changes);
    if (exposed.isPresent()) {
      return Plan.refused(
          MISSING_MODE,
          "%s is new, and would get the mode of its encrypted source, with which each user can read it. Deliver it with \"copy\" and a \"mode\", or add --chmod=Fo-r to the rsync_opts of \"synchronize\"."
              .formatted(exposed.get()));
    }
    List<Candidate> candidates = candidates(changes);
    if (candidates.isEmpty()) {
      return plan;
    }
    Probe<Answers> probe =
        privateSource(onHost)
            .and(
                Probe.all(candidates.stream().map(each -> site(each.file(), onHost)).toList()),
                Answers::new);
    return switch (onHost
        .session()
        .queryNow(RoundTrip.Cause.DEFERRED_PROBES, call.runAs(), probe)) {
      case Reading.Observed<Answers>(Answers answers) ->
          protect(plan, changes, candidates, answers, onHost);
      case Reading.Unreadable<Answers>(String why) ->
          Plan.blocked(
              "Mode of a new file unknown",
              "plumb cannot find out who may read the file. Give the task a \"mode\".\n" + why);
    };
  }

  private <T> Plan<T> protect(
      Plan<T> plan,
      List<Change> planned,
      List<Candidate> candidates,
      Answers answers,
      HostCall<?, T> onHost) {
    List<Change> changes = planned;
    Optional<Reason> unnamedReader = Optional.empty();
    for (int i = 0; i < candidates.size(); i++) {
      NewFile file = candidates.get(i).file();
      Reason reason = candidates.get(i).reason();
      Site site = answers.sites().get(i);
      // In a closed directory, the usual mode lets in only those who can enter it, as its group.
      if (site.exists()
          || (site.isClosed() && !file.hasReader())
          || (reason == Reason.SOURCE && !sources().isEmpty() && !answers.hasPrivateSource())) {
        continue;
      }
      LaterAccess later = LaterAccess.of(file, onHost);
      if (!later.namesReader()
          && file.path()
              .filter(path -> path.value().startsWith("/etc/apt/sources.list"))
              .isPresent()) {
        return Plan.refused(
            MISSING_MODE,
            "%s is new, and %s. Each user of apt must read that list, so put the login into a private file in /etc/apt/auth.conf.d. Or give the task a \"mode\"."
                .formatted(file.path().orElseThrow(), reason.words));
      }
      if (!file.hasReader() && !later.namesReader() && site.isCertain()) {
        if (!site.reader().isEmpty()) {
          return Plan.refused(
              MISSING_MODE,
              "%s is new, and %s. With the mode 0644 each user could read it, and with 0600 only the task's user, but %s. Give the task the \"owner\" or the \"group\" that reads it, or a \"mode\"."
                  .formatted(file.path().orElseThrow(), reason.words, site.reader()));
        }
        if (mayHaveReader(file, reason)) {
          unnamedReader = Optional.of(reason);
        }
      }
      changes = inPrivate(changes, file, file.privateMode(later.setsGroup()), reason);
    }
    unnamedReader.ifPresent(this::warn);
    return switch (plan) {
      case Plan.Needed<T> needed -> new Plan.Needed<>(changes, needed.expected());
      case Plan.Action<T> action -> new Plan.Action<>(changes, action.checkVerdict());
      default -> plan;
    };
  }

  /** Nobody expects another mode of a key or a backup. */
  private boolean mayHaveReader(NewFile file, Reason reason) {
    return file.path().isPresent() && reason != Reason.KEY && !isBackup() && !isReadByRoot(file);
  }

  /** No probe finds a reader that a later task installs, or a script that a web server runs. */
  private void warn(Reason reason) {
    task.context()
        .events()
        .publish(
            new Event.Warned(
                Diagnostic.warning(
                    "New file is private",
                    call.instance().task().location().module(),
                    "The file gets the mode 0600, because %s. If a service reads it as another user, give the task its \"owner\" or \"group\". Otherwise add:\n    mode: \"0600\""
                        .formatted(reason.words))));
  }

  private static List<Change> inPrivate(
      List<Change> changes, NewFile file, FileMode mode, Reason reason) {
    List<Change> all = new ArrayList<>();
    for (Change change : changes) {
      all.add(change.as(change.property(), file.withMode(change, mode)));
      if (change.property().equals(file.change().property())) {
        String property = NewFile.property(change, "mode");
        all.add(
            Change.of(property, ChangeWords.ABSENT, mode)
                .describedAs(
                    property, ChangeWords.ABSENT, "%s, because %s".formatted(mode, reason.words)));
      }
    }
    return all;
  }

  private boolean keepsModes() {
    return AnsibleRule.NEW_FILES_ARE_PUBLIC.appliesTo(call.instance().task().language());
  }

  /**
   * Returns a new file that is decrypted, and gets the public mode of its ciphertext. Its task
   * enforces that mode, so a private one would not last.
   */
  private Optional<RemotePath> exposed(List<Change> changes) {
    if (keepsModes()
        || !(call.spec() instanceof FileSource.ModeUser user)
        || !user.passesModesOn()) {
      return Optional.empty();
    }
    Set<String> open = new HashSet<>();
    changes.stream()
        .filter(change -> change.after().matches("[0-7]{3}[4-7]"))
        .forEach(change -> open.add(change.property()));
    return changes.stream()
        .filter(change ->
            change.before().equals(ChangeWords.ABSENT)
                && open.contains(NewFile.property(change, "mode")))
        .flatMap(change -> change.file().stream())
        .filter(file -> task.context().preparer().secretContents().isDecrypted(file.after()))
        .map(FileText::path)
        .findFirst();
  }

  private List<Candidate> candidates(List<Change> changes) {
    return NewFile.in(changes, hasDefaultMode()).stream()
        .filter(
            file -> file.path().isEmpty() || (!keepsModes() && (takesMode() || isReadByRoot(file))))
        .flatMap(file -> reason(file).map(why -> new Candidate(file, why)).stream())
        .toList();
  }

  /** The other built-in modules write files of the system, whose readers are given. */
  private boolean takesMode() {
    return !BuiltIn.hasSpec(call.spec().getClass())
        || call.module().argReader().args().stream().anyMatch(arg -> arg.name().equals("mode"));
  }

  private boolean hasDefaultMode() {
    return BuiltIn.hasSpec(call.spec().getClass())
        && SpecValues.word(call.spec(), "mode").equals("0644")
        && MisreadValues.arguments(call.instance().task()) instanceof Value.Entries written
        && written.get("mode").isEmpty()
        // Last, because a reader is slow to make.
        && call.module().argReader().args().stream()
            .anyMatch(arg -> arg.name().equals("mode") && !arg.defaultValue().isEmpty());
  }

  private static boolean isReadByRoot(NewFile file) {
    return file.path().filter(path -> READ_BY_ROOT.contains(path.parent().value())).isPresent();
  }

  private Optional<Reason> reason(NewFile file) {
    SecretContents secrets = task.context().preparer().secretContents();
    Content content = file.content().orElse(null);
    if (content != null && secrets.hasKey(content)) {
      return Optional.of(Reason.KEY);
    }
    if (!sources().isEmpty() || hasPrivateLocalSource(file)) {
      return Optional.of(Reason.SOURCE);
    }
    return Optional.of(Reason.SECRET)
        .filter(_ ->
            content != null
                && (secrets.isDecrypted(content)
                    || secrets.hasSecret(content, call.instance().task())));
  }

  /** Under the umask 077, a checkout has only such files, and their modes mean nothing. */
  private boolean hasPrivateLocalSource(NewFile file) {
    return call.spec() instanceof PlacesContents spec
        && spec.placed().stream()
            .filter(placed -> placed.isWrittenBy(file.change()))
            .flatMap(placed -> placed.source().stream())
            .anyMatch(PrivateCreation::isPrivate)
        && !isPrivate(call.instance().task().location().place().source().name());
  }

  private static boolean isPrivate(String localFile) {
    try {
      return !Files.getPosixFilePermissions(Path.of(localFile))
          .contains(PosixFilePermission.OTHERS_READ);
    } catch (IOException _) {
      // The task of an ad hoc command has no file, and the step reports a source that has gone.
      return false;
    }
  }

  private List<RemotePath> sources() {
    return call.spec() instanceof CopiesHostFiles copies ? copies.hostSources() : List.of();
  }

  private boolean isBackup() {
    return call.spec() instanceof CopiesHostFiles copies && copies.isBackup();
  }

  private Probe<Boolean> privateSource(HostCall<?, ?> onHost) {
    if (sources().isEmpty()) {
      return Probe.constant(false);
    }
    String[] arguments =
        Stream.concat(
                Stream.of(isBackup() ? "backup" : ""), sources().stream().map(RemotePath::value))
            .toArray(String[]::new);
    return Probe.output(SOURCES.command(arguments))
        .and(
            Probe.all(
                sources().stream()
                    .filter(_ -> isBackup())
                    .map(source -> isClosed(source.parent(), onHost))
                    .toList()),
            (found, closed) -> !found.isBlank() || closed.contains(true));
  }

  private Probe<Site> site(NewFile file, HostCall<?, ?> onHost) {
    RemotePath path = file.path().orElse(null);
    if (path == null) {
      return Probe.constant(Site.OF_CONTROL_MACHINE);
    }
    boolean willBeClosed = onHost.hiddenFiles().isInClosedDirectory(path);
    boolean isCertain = !onHost.session().pendingChanges().mayChangeContent(path);
    return Probe.output(READERS.command(path.value(), file.follows() ? "yes" : ""))
        .and(
            isClosed(path.parent(), onHost),
            (answer, isClosed) ->
                new Site(
                    answer.startsWith("exists"),
                    answer.lines().skip(1).findFirst().orElse(""),
                    isClosed || willBeClosed,
                    isCertain));
  }

  private Probe<Boolean> isClosed(RemotePath directory, HostCall<?, ?> onHost) {
    return HostText.closureOf(directory, onHost.session(), call.instance().playbook());
  }
}
