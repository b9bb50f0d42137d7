package dev.plumb.builtin.file;

import dev.plumb.builtin.file.SynchronizeModule.Found;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.text.QuotedWords;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.FileSource;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Runs a task of {@code synchronize} with the host's rsync: within the host, or with another one.
 */
record Rsync(SynchronizeModule.Spec spec) {

  private static final Duration LIMIT = Duration.ofHours(12);

  /** Begins the lines that report a change; options such as --stats print others. */
  private static final String ITEM = "<<CHANGED>>";

  /** The arguments that only rsync has. */
  record Args(
      @Arg(
              doc =
                  "Whether src is on the host, whose rsync then copies it. delegate_to sets it, unless it names localhost.")
          boolean remoteSrc,
      @Arg(
              doc =
                  "With remote_src: another host, which rsync reaches over SSH. With delegate_to, it is the task's host.",
              example = "deploy@192.0.2.10")
          Optional<String> peer,
      @Arg(doc = "With remote_src: whether to copy directories without their contents.")
          boolean dirs,
      @Arg(
              doc =
                  "With remote_src: directories whose equal files become hard links instead of copies.",
              example = "[/srv/previous]")
          List<RemotePath> linkDest) {
    Args {
      if (!remoteSrc && (peer.isPresent() || dirs || !linkDest.isEmpty())) {
        throw new IllegalArgumentException(
            "takes \"peer\", \"dirs\" and \"link_dest\" only with \"remote_src\" or \"delegate_to\"");
      }
      if (!peer.orElse("host").matches("[\\w\\[][\\w.@:%\\[\\]-]*")) {
        throw new IllegalArgumentException(
            "must have HOST or USER@HOST as \"peer\", but was given \""
                + peer.orElseThrow()
                + "\"");
      }
    }
  }

  /**
   * What rsync would do.
   *
   * @param items its lines of changes
   */
  record DryRun(List<String> items) implements Found {}

  private FileSource.OnHost source() {
    return (FileSource.OnHost) spec.files();
  }

  private boolean pulls() {
    return spec.mode() == SynchronizeModule.Mode.PULL;
  }

  Footprint footprint() {
    return (spec.rsync().peer().isEmpty()
            ? new CopyModule().footprint(spec.copy(spec.files(), true))
            : Footprint.NONE)
        .with(Footprint.Reach.OTHER_FILES);
  }

  Probe<Found> probe() {
    return Probe.of(
        command(true),
        answer ->
            switch (answer.status()) {
              // 24: files of the source have vanished meanwhile.
              case 0, 24 -> Reading.of(new DryRun(items(answer)));
              case 127 ->
                  Reading.unreadable(
                      "rsync or ssh is not installed. Install it in an earlier task.\n    "
                          + answer.err().strip());
              default -> Reading.unreadable("rsync reports:\n    " + answer.err().strip());
            });
  }

  private static List<String> items(Exec.Exited answer) {
    return answer
        .out()
        .lines()
        .filter(line -> line.startsWith(ITEM))
        .map(line -> line.substring(ITEM.length()))
        .filter(item -> !item.matches("\\.\\w {9}.*"))
        .toList();
  }

  Plan<Found> plan(DryRun found) {
    List<Change> changes = found.items().stream().map(Rsync::change).toList();
    return changes.isEmpty()
        ? Plan.inSync()
        : Plan.of(
            Change.withSteps(changes, List.of(new Step.Run(command(false)))),
            new DryRun(List.of()));
  }

  private static Change change(String item) {
    String name = item.replaceFirst("^\\S+ +", "");
    return item.startsWith("*deleting")
        ? Change.of(name, "present", "absent")
        : Change.of(name, item.startsWith("+", 2) ? "absent" : "different", "as in src");
  }

  Map<String, Value> result(List<Exec> ran) {
    Exec.Exited ended = !ran.isEmpty() && ran.getLast() instanceof Exec.Exited last ? last : null;
    List<String> items = ended == null ? List.of() : items(ended);
    return Value.object(
            "cmd",
            String.join(" ", command(false).words()),
            "rc",
            ended == null ? 0 : ended.status(),
            "stdout_lines",
            items,
            "msg",
            ended != null && !ended.succeeded()
                ? ended.err()
                : items.stream().map(item -> item + "\n").collect(Collectors.joining()))
        .map();
  }

  private Command command(boolean dry) {
    SynchronizeModule.RsyncOptions options = spec.options();
    // -F reads the files .rsync-filter. Without times, only digests show that two files are equal.
    CommandBuilder rsync =
        new CommandBuilder("rsync", "-F")
            .addIf(dry, "--dry-run")
            .addIf(options.recursive(), "--recursive")
            .addIf(options.links(), "--links")
            .addIf(options.perms(), "--perms")
            .addIf(options.times(), "--times")
            .addIf(options.owner(), "--owner")
            .addIf(options.group(), "--group")
            .addIf(options.archive(), "-D")
            .addIf(options.checksum() || !options.times(), "--checksum")
            .addIf(options.partial(), "--partial")
            .addIf(options.delayUpdates().orElse(true), "--delay-updates")
            .option("--timeout", options.rsyncTimeout())
            .addIf(spec.delete(), "--delete-after")
            .addIf(spec.existingOnly(), "--existing")
            .addIf(spec.copyLinks(), "--copy-links")
            .addIf(spec.rsync().dirs(), "--dirs");
    if (spec.rsync().peer().isPresent()) {
      rsync
          .add("--protect-args", "--rsh", ssh())
          .addIf(options.compress(), "--compress")
          .option("--rsync-path", options.rsyncPath());
    }
    spec.rsync()
        .linkDest()
        .forEach(directory -> rsync.add("--hard-links", "--link-dest=" + directory));
    // Only a repeated option lists the files that become hard links.
    rsync.addIf(!spec.rsync().linkDest().isEmpty(), "-ii");
    spec.rsyncOpts().stream()
        .flatMap(option -> QuotedWords.split(option).stream())
        .map(Rsync::withoutQuiet)
        .forEach(rsync::add);
    String peer =
        spec.rsync()
            .peer()
            .map(name ->
                name.substring(options.setRemoteUser() ? 0 : name.lastIndexOf('@') + 1) + ":")
            .orElse("");
    return rsync
        .add(
            "--out-format=" + ITEM + "%i %n%L",
            "--",
            (pulls() ? peer : "") + source().path() + (source().contents() ? "/" : ""),
            (pulls() ? "" : peer) + spec.dest())
        .build()
        .withTimeout(LIMIT);
  }

  /** A quiet rsync lists no changes, so the task would always be in sync. */
  private static String withoutQuiet(String word) {
    return word.equals("--quiet")
        ? "-v"
        : word.matches("-[a-zA-Z]+") ? word.replace('q', 'v') : word;
  }

  private String ssh() {
    SynchronizeModule.RsyncOptions options = spec.options();
    return String.join(
        " ",
        new CommandBuilder("ssh", "-o", "BatchMode=yes")
            .addIf(!options.sshConnectionMultiplexing(), "-S", "none")
            .option("-p", options.destPort())
            .option("-i", options.privateKey().map(file -> "'" + file.replace("'", "''") + "'"))
            .addIf(
                !options.verifyHost().orElse(true),
                "-o",
                "StrictHostKeyChecking=no",
                "-o",
                "UserKnownHostsFile=/dev/null")
            .build()
            .words());
  }
}
