package dev.plumb.host.systemd;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.host.files.TextFile;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A unit and the files that it reads when it starts, as found.
 *
 * @param exists whether systemd has such a unit
 * @param active systemd's word: {@code active}, {@code failed}
 * @param enabled also true for a unit that cannot be enabled, such as a static one
 * @param needsReload whether the unit's own file changed since systemd read it
 * @param changedSinceStart the file that changed after the unit was started
 * @param files the content of the managed files
 */
public record ServiceState(
    boolean exists,
    String active,
    boolean enabled,
    boolean needsReload,
    Optional<RemotePath> changedSinceStart,
    Map<RemotePath, TextFile> files) {

  private static final String SHOW =
      "# systemctl show\nunit=$1\n"
          + DaemonReload.OF_UNIT
          // systemd caches the state of a unit file, while is-enabled reads the links.
          + "systemctl is-enabled -- \"$1\" 2>/dev/null | sed 's/^/UnitFileState=/'\n"
          + "exec systemctl show --property=LoadState,ActiveState,UnitFileState,NeedDaemonReload -- \"$1\"";

  /** After {@code systemctl enable}, a unit in one of these states has the same state. */
  private static final Set<String> NEEDS_NO_ENABLING =
      Set.of("enabled", "alias", "static", "indirect", "generated");

  public ServiceState {
    files = Map.copyOf(files);
  }

  /**
   * @param kept files whose content is asked for, too
   * @param watched files that make a unit that was started before their last change out of date
   */
  public static Probe<ServiceState> probe(
      UnitName unit, List<RemotePath> kept, List<RemotePath> watched) {
    Probe<Map<RemotePath, TextFile>> texts =
        Probe.all(kept.stream().map(path -> TextFile.probe(path)).toList())
            .map(all -> {
              Map<RemotePath, TextFile> byPath = new TreeMap<>();
              for (int i = 0; i < all.size(); i++) {
                byPath.put(kept.get(i), all.get(i));
              }
              return byPath;
            });
    return Probe.combine(
        probe(unit),
        UnitAge.changedSinceStart(unit, watched),
        texts,
        (shown, newer, files) ->
            new ServiceState(
                shown.exists, shown.active, shown.enabled, shown.needsReload, newer, files));
  }

  /** Probes only the unit, without any file that it reads. */
  public static Probe<ServiceState> probe(UnitName unit) {
    return Probe.of(
        Command.shell(SHOW, unit.value()),
        systemctl ->
            systemctl.succeeded()
                ? Reading.of(of(properties(systemctl.out())))
                : Reading.unreadable("systemctl printed: " + systemctl.err().strip()));
  }

  private static ServiceState of(Map<String, String> properties) {
    return new ServiceState(
        !"not-found".equals(properties.get("LoadState")),
        properties.getOrDefault("ActiveState", "unknown"),
        NEEDS_NO_ENABLING.contains(properties.getOrDefault("UnitFileState", "")),
        "yes".equals(properties.get("NeedDaemonReload")),
        Optional.empty(),
        Map.of());
  }

  /**
   * Reads what {@code systemctl show} prints: {@code NAME=VALUE} on each line. The first value
   * counts.
   */
  public static Map<String, String> properties(String shown) {
    return shown
        .lines()
        .filter(line -> line.contains("="))
        .map(line -> line.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (a, _) -> a));
  }

  public boolean running() {
    return active.equals("active") || active.equals("reloading");
  }

  /** What is to be found once the texts are written and the unit was started with them. */
  public ServiceState startedWith(Map<RemotePath, String> texts) {
    return new ServiceState(true, "active", true, false, Optional.empty(), Map.of())
        .writtenWith(texts);
  }

  ServiceState writtenWith(Map<RemotePath, String> texts) {
    Map<RemotePath, TextFile> all = new TreeMap<>();
    all.putAll(files);
    texts.forEach((path, text) -> all.put(path, new TextFile.Present(Bytes.utf8(text))));
    return new ServiceState(exists, active, true, needsReload, changedSinceStart, all);
  }

  public String text(RemotePath path) {
    return files.getOrDefault(path, new TextFile.Missing()).text();
  }

  /** What brings the files to these texts. */
  public List<Change> fileChanges(Map<RemotePath, String> texts) {
    List<Change> writes = new ArrayList<>();
    new TreeMap<>(texts)
        .forEach((path, wanted) -> {
          if (files.get(path) instanceof TextFile.Present(Bytes found)) {
            if (!found.utf8().equals(wanted)) {
              writes.add(write(path, Optional.of(found), wanted));
            }
          } else {
            writes.add(write(path, Optional.empty(), wanted));
          }
        });
    return writes;
  }

  private static Change write(RemotePath path, Optional<Bytes> found, String wanted) {
    Content after = Content.utf8(wanted);
    return Change.of(
            path.value(),
            found.isPresent() ? "differs" : "absent",
            "as declared",
            Step.Write.of(path, after, Optional.of(FileMode.of("0644"))))
        .describedAs(
            path.value(),
            found.map(old -> difference(old.utf8(), wanted)).orElse("absent"),
            "written")
        .withFileText(new FileText(path, found.map(Content.Inline::new), after));
  }

  /** Names the settings whose lines differ. Values can be secret; a diff has them. */
  private static String difference(String found, String wanted) {
    List<String> before = found.lines().toList();
    List<String> after = wanted.lines().toList();
    List<String> keys =
        Stream.concat(before.stream(), after.stream())
            .filter(line ->
                line.matches("[\\w.-]+=.*") && before.contains(line) != after.contains(line))
            .map(line -> line.substring(0, line.indexOf('=')))
            .distinct()
            .sorted()
            .toList();
    return "differs in " + (keys.isEmpty() ? "comments or layout" : String.join(", ", keys));
  }
}
