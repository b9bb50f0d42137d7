package dev.plumb.builtin.cluster.etcd;

import dev.plumb.host.files.TextFile;
import dev.plumb.host.systemd.ServiceState;
import dev.plumb.host.systemd.UnitJournal;
import dev.plumb.host.systemd.UnitName;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import java.util.Optional;

/** Probes a host's member: installation, files, process, data and status. */
final class MemberProbe {

  private static final ShellScript SCRIPT = ShellScript.of(MemberProbe.class, "member-probe.sh");

  private MemberProbe() {}

  static Probe<HostState> of(EtcdSpec spec) {
    String[] tls = Etcdctl.tls(spec);
    String[] words = new String[tls.length + 3];
    words[0] = spec.service();
    words[1] = spec.dataDir().value();
    words[2] = spec.endpoint().value();
    System.arraycopy(tls, 0, words, 3, tls.length);
    return unit(spec)
        .and(version(), HostState::withVersion)
        .and(text(spec.unitFile()), HostState::withUnitFile)
        .and(text(spec.settingsFile()), HostState::withSettings)
        .and(Probe.of(SCRIPT.command(words).concurrent(), MemberReport::read), HostState::with)
        .and(journal(spec).probe(), HostState::withJournal);
  }

  /** The errors are those of etcd's packages wal, snap and backend, and of bbolt. */
  static UnitJournal journal(EtcdSpec spec) {
    return new UnitJournal(
        UnitName.of(spec.service()),
        spec.dataDir().child("member"),
        "ready to serve client requests",
        "wal(pb)?: (crc mismatch|file not found|snapshot|max entry size|slice bounds)|(read|open) wal error"
            + "|failed to (read|open) WAL|proto: (illegal|wrong wireType|Record)|unexpected EOF.*wal"
            + "|(cannot|failed to) open database|recovering backend from snapshot|failed to recover v3 backend"
            + "|database file .* (is missing|does not match)|fatal error: fault|invalid page type|invalid freelist page|freepages: failed");
  }

  private static Probe<Optional<EtcdVersion>> version() {
    return Probe.of(
        Command.of("etcd", "--version"),
        ended -> {
          if (ended.status() == 127) {
            return Reading.of(Optional.empty());
          }
          Optional<EtcdVersion> version = EtcdVersion.parse(ended.out());
          return version.isPresent()
              ? Reading.of(version)
              : Reading.unreadable("etcd --version printed no version:\n    " + output(ended));
        });
  }

  private static Probe<HostState> unit(EtcdSpec spec) {
    return ServiceState.probe(UnitName.of(spec.service()))
        .map(unit ->
            HostState.ofUnit(
                unit.running() || unit.active().equals("activating"),
                unit.enabled(),
                unit.needsReload()));
  }

  private static Probe<Optional<String>> text(RemotePath path) {
    return TextFile.probe(path)
        .map(file ->
            switch (file) {
              case TextFile.Missing _ -> Optional.empty();
              case TextFile.Present(Bytes bytes) -> Optional.of(bytes.utf8());
            });
  }

  static String output(Exec.Exited ended) {
    return (ended.err().isBlank() ? ended.out() : ended.err()).strip();
  }
}
