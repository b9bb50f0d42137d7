package dev.plumb.builtin.file.download;

import dev.plumb.builtin.file.download.GetUrlModule.DownloadTarget;
import dev.plumb.host.files.DigestAlgorithm;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.net.Checksum;
import dev.plumb.host.net.ChecksumList;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import java.util.Optional;

/**
 * What a plan must know from the server.
 *
 * @param digest the SHA-256 digest of what the URL holds, if {@code force} needs it
 * @param checksums the list that the checksum names, or why there is none
 * @param named the file in a directory, if the server gives it another name than the URL has
 * @param source how the file compares with its URL, wherever it is
 */
record ServerAnswers(
    Optional<String> digest, ChecksumList checksums, Optional<Named> named, DownloadSource source) {

  static final ServerAnswers NONE =
      new ServerAnswers(
          Optional.empty(), ChecksumList.NONE, Optional.empty(), DownloadSource.CURRENT);

  /** A name and what the directory has under it. */
  record Named(String name, DownloadTarget target, DownloadSource source) {}

  private static final ShellScript NAME = ShellScript.of(ServerAnswers.class, "download-name.sh");

  /** The script asks for a name only in a directory that exists. */
  private static final FileEntry DIRECTORY =
      new FileEntry.Directory(FileAttributes.ofNewFile(Permissions.NEW_FOLDER));

  static Probe<ServerAnswers> probe(GetUrlSpec spec) {
    return Probe.combine(
        spec.comparesContent()
            ? Downloader.probeDigest(spec)
            : Probe.constant(Optional.<String>empty()),
        ChecksumList.probe(spec.checksum(), spec::request),
        // Labels are set by a name that is known before the probe.
        spec.takesNameFromServer() && spec.labels().isUnspecified()
            ? probeName(spec)
            : Probe.constant(Optional.<Named>empty()),
        DownloadSource.probe(spec),
        (digest, checksums, named, source) ->
            new ServerAnswers(digest, checksums, named, named.map(Named::source).orElse(source)));
  }

  private static Probe<Optional<Named>> probeName(GetUrlSpec spec) {
    RemotePath directory = spec.dest().path();
    Command question =
        NAME.command(
            directory.value(),
            spec.url().fileName(),
            spec.digestAlgorithm().map(DigestAlgorithm::program).orElse(""),
            FileEntry.STAT_FORMAT);
    return Probe.of(
        spec.request(question).withTimeout(DownloadSource.LIMIT),
        answer -> {
          if (!answer.succeeded()) {
            return Probe.unreadable(question, answer);
          }
          String[] lines = answer.out().split("\n", 4);
          if (lines.length < 4) {
            return Reading.of(Optional.empty());
          }
          Reading<FileEntry> entry =
              lines[3].isEmpty()
                  ? Reading.of(new FileEntry.Missing())
                  : FileEntry.parse(
                      directory.child(lines[0]).value(), Exec.Exited.of(0, lines[3], ""));
          Optional<String> digest =
              Optional.of(lines[1].split(" ")[0]).filter(digits -> !digits.isEmpty());
          return entry.map(found ->
              Optional.of(
                  new Named(
                      lines[0],
                      new DownloadTarget(found, DIRECTORY, digest),
                      DownloadSource.parse(lines[2]))));
        });
  }

  ServerAnswers with(DownloadTarget target) {
    return new ServerAnswers(
        digest, checksums, named.map(old -> new Named(old.name(), target, old.source())), source);
  }

  ServerAnswers with(DownloadSource other) {
    return new ServerAnswers(digest, checksums, named, other);
  }

  /** Returns the checksum with its digits; nothing if the task has none, or the list lacks it. */
  Optional<Checksum> checksum(GetUrlSpec spec) {
    return spec.checksum().flatMap(declared -> checksums.resolve(declared, spec.url().fileName()));
  }
}
