package dev.plumb.builtin.service;

import dev.plumb.host.systemd.ActiveState;
import dev.plumb.host.systemd.LoadState;
import dev.plumb.host.systemd.UnitFileState;
import dev.plumb.host.systemd.UnitName;
import dev.plumb.host.systemd.UnitState;
import dev.plumb.module.EarlierTasks;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Predicts what systemd reports of a unit whose file an earlier task of a check would write. */
final class NewUnit {

  private NewUnit() {}

  static Optional<UnitState> of(UnitName unit, EarlierTasks earlier) {
    String template = unit.value().replaceFirst("@.*\\.", "@.");
    return Stream.of("/etc", "/usr/local/lib", "/usr/lib", "/lib")
        .flatMap(top ->
            Stream.of(unit.value(), template)
                .map(name -> RemotePath.of(top + "/systemd/system/" + name)))
        .flatMap(file -> earlier.text(file).stream())
        .findFirst()
        .map(Bytes::utf8)
        // An empty file masks its unit.
        .filter(text -> !text.isEmpty())
        .map(NewUnit::state);
  }

  private static UnitState state(String text) {
    return new UnitState.Found(
        LoadState.LOADED,
        ActiveState.INACTIVE,
        "dead",
        sets(text, "WantedBy|RequiredBy|UpheldBy|Alias", "\\S")
            ? UnitFileState.DISABLED
            : UnitFileState.STATIC,
        false,
        sets(text, "Type", "oneshot") && !sets(text, "RemainAfterExit", "yes|true|on|1"),
        Optional.empty());
  }

  private static boolean sets(String text, String keys, String values) {
    return Pattern.compile("(?m)^\\h*(" + keys + ")\\h*=\\h*(" + values + ")").matcher(text).find();
  }
}
