package dev.plumb.builtin.system;

import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import java.util.Map;

/**
 * The note on a host that a user is being created. The account is in six files and its home in
 * many, and the first of them makes the user look complete.
 */
final class UnfinishedUser {

  static final ShellScript FUNCTIONS =
      ShellScript.of(UnfinishedUser.class, "unfinished-user-functions.sh");

  private static final String BEGIN =
      "# note the creation of\n"
          + FUNCTIONS.text()
          + """
          mode=-
          if [ "$HAS_HOME" ] && [ ! -e "${HOME_PATH:-$(useradd -D | sed -n 's/^HOME=//p')/$1}" ]; then
            mode=$(setting HOME_MODE)
            mode=${mode:-$(mode_for "${HOME_UMASK:-$(setting UMASK)}")}
          fi
          begin account "$mode" $RANGES
          """;

  private static final ShellScript FINISH =
      ShellScript.of(UnfinishedUser.class, "unfinished-user-finish.sh");

  private static final String END =
      "# remove the note about\n" + FUNCTIONS.text() + "rm -f \"$note\"\n";

  private UnfinishedUser() {}

  static Probe<Boolean> probe(UserSpec spec) {
    return Probe.holds(Command.of("test", "-e", "/var/lib/plumb/unfinished/user." + spec.name()));
  }

  static Step begin(UserSpec spec) {
    return new Step.Run(
        Command.shell(BEGIN, spec.name().value())
            .withEnvironment(
                Map.of(
                    "HAS_HOME",
                    spec.createHome() ? "yes" : "",
                    "HOME_PATH",
                    spec.home().map(RemotePath::value).orElse(""),
                    "HOME_UMASK",
                    spec.umask().orElse(""),
                    "RANGES",
                    spec.system() ? "" : "ranges")));
  }

  /** Adds what useradd did not get to. */
  static Step finish(UserSpec spec) {
    return new Step.Run(
        FINISH.command(spec.name().value(), spec.skeleton().value()).uninterrupted());
  }

  static Step end(UserSpec spec) {
    return new Step.Run(Command.shell(END, spec.name().value()));
  }
}
