package dev.plumb.builtin.service;

import dev.plumb.host.systemd.DaemonReload;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Step;

/** The instance of systemd that a task addresses. */
enum ManagerScope {
  SYSTEM(""),

  /** sudo sets no runtime directory, and su keeps the one of another user. */
  USER(
      """
      [ -O "$XDG_RUNTIME_DIR" ] || { XDG_RUNTIME_DIR=/run/user/$(id -u); unset DBUS_SESSION_BUS_ADDRESS; }
      export XDG_RUNTIME_DIR
      scope=--user
      """),

  /** The unit files of all users; no process belongs to it. */
  GLOBAL("scope=--global\n");

  /** A user's manager leaves no trace of a reload, so plumb keeps the time itself. */
  private static final String USER_RELOAD =
      "# systemctl daemon-reload\nsystemctl $scope daemon-reload && touch \"$XDG_RUNTIME_DIR/plumb-reload\"";

  private static final String USER_FILES =
      """
      loaded=$XDG_RUNTIME_DIR/plumb-reload
      [ -e "$loaded" ] || loaded=$XDG_RUNTIME_DIR/systemd/private
      own=${XDG_CONFIG_HOME:-$HOME/.config}
      for file in "$own"/systemd/user/*.* "$own"/containers/systemd "$own"/containers/systemd/* /etc/systemd/user/*.* /lib/systemd/user/*.d; do
        case $file in *.wants | *.requires) continue ;; esac
        if [ "$file" -nt "$loaded" ] && [ ! "$file" -nt /proc/self/. ]; then echo NeedDaemonReload=yes; fi
      done
      """;

  private final String prelude;

  ManagerScope(String prelude) {
    this.prelude = prelude;
  }

  /** Returns a script, whose first line is its title, with the option of systemctl in $scope. */
  Command script(String text, String... arguments) {
    int body = text.indexOf('\n') + 1;
    return Command.shell(
        text.substring(0, body) + "scope=\n" + prelude + text.substring(body), arguments);
  }

  Command systemctl(String... words) {
    return this == SYSTEM
        ? new CommandBuilder("systemctl").add(words).build()
        : script("# systemctl\nexec systemctl $scope \"$@\"", words);
  }

  Step reload() {
    return new Step.Run(this == USER ? script(USER_RELOAD) : systemctl("daemon-reload"));
  }

  /** Returns shell text that prints {@code NeedDaemonReload=yes} for files that are not loaded. */
  String newFiles() {
    return this == USER ? USER_FILES : DaemonReload.OF_ALL;
  }
}
