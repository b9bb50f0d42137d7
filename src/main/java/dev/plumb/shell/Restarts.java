package dev.plumb.shell;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Recognizes a line of shell that only restarts or reloads programs. In doubt, it does more. */
public final class Restarts {

  private static final Pattern RENEWAL =
      Pattern.compile("(try-|force-|cond|phased-)?(restart|reload|reload-or-restart)|graceful");
  private static final String VERB = RENEWAL + "|daemon-reload";
  private static final String WORDS = "( \\S+)*";

  /** Each begins with the name of its program. */
  private static final Pattern RESTART =
      Pattern.compile(
          String.join(
              "|",
              "(systemctl|service|rc-service|invoke-rc.d|supervisorctl|pm2|monit|pumactl|nginx|apache2?ctl|httpd)"
                  + WORDS
                  + " ("
                  + VERB
                  + "|startOrRe(start|load))"
                  + WORDS,
              "(docker|podman)([ -]compose| container)?( -\\S+ \\S+)* restart" + WORDS,
              "docker([ -]compose)? exec( -T)? \\S+ nginx -s reload",
              "(p?kill|killall|(docker|systemctl) kill) (-|-s |--signal[ =])(SIG)?(HUP|USR2)"
                  + WORDS,
              "touch (\\S*/)?tmp/restart\\.txt",
              // These load a file in place of what a kernel or a daemon has.
              "nft -f \\S+|sysctl( -q)? (-p( \\S+)?|--system)|ip6?tables-restore \\S+",
              "docker[ -]compose( -\\S+ \\S+)* up( (-d|--detach|--wait|--remove-orphans|--force-recreate|--no-deps|[^-]\\S*))+",
              // The control script of any other program. A build tool's target can do anything.
              "(?!(echo|touch|rm|mkdir|cp|mv|[mr]ake|just|task|fab|npm|yarn|manage\\.py|\\S*deploy\\S*) )\\S+ ("
                  + VERB
                  + ")( [^-]\\S*| --config \\S+)?"));

  private static final Pattern NEUTRAL =
      Pattern.compile(
          "(cd|sleep|true|set|export|echo)"
              + WORDS
              + "|(\\.|source) \\S*(nvm\\.sh|profile|/activate)|supervisorctl( -\\S+ \\S+)* (reread|update)|(nginx|sshd) -t|(haproxy|nft) -c( -f \\S+)+|named-checkconf|postfix check|apache2?ctl (-t|configtest)");
  private static final Pattern PROCESS_ID =
      Pattern.compile("(\\$\\(|`)(cat|pidof|pgrep) [\\w ./-]+[)`]");
  private static final Pattern DISCARDED_OUTPUT = Pattern.compile("[12&]?> ?(/dev/null|&[12])");
  private static final Pattern RULES_AS_INPUT = Pattern.compile("(?<=tables-restore) ?< ?");
  private static final Pattern HIDDEN_WORK = Pattern.compile("[<>`]|\\$\\(");

  /** Limits the depth of the patterns' recursion. */
  private static final int MAX_LENGTH = 500;

  private Restarts() {}

  public static boolean isAllOf(String line) {
    String plain =
        DISCARDED_OUTPUT.matcher(PROCESS_ID.matcher(line).replaceAll("PID")).replaceAll("");
    plain = RULES_AS_INPUT.matcher(plain).replaceAll(" ");
    if (plain.length() > MAX_LENGTH || HIDDEN_WORK.matcher(plain).find()) {
      return false;
    }
    List<String> acting =
        SimpleCommand.in(List.of(plain + "\n")).stream()
            .map(Restarts::fromProgram)
            .filter(NEUTRAL.asMatchPredicate().negate())
            .toList();
    return !acting.isEmpty() && acting.stream().allMatch(RESTART.asMatchPredicate());
  }

  /** Returns whether a word asks a manager of services for a restart or a reload. */
  public static boolean isVerb(String word) {
    return RENEWAL.matcher(word).matches();
  }

  private static String fromProgram(SimpleCommand command) {
    String program = command.program().orElse("");
    return program
        + command.words().stream()
            .dropWhile(word -> !("/" + word).endsWith("/" + program))
            .skip(1)
            .map(" "::concat)
            .collect(Collectors.joining());
  }
}
