package dev.plumb.protect.validate;

import dev.plumb.protect.validate.ViewEntry.Edit;
import dev.plumb.protect.validate.ViewEntry.Gap;
import dev.plumb.protect.validate.ViewEntry.Validator;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.shell.ShellQuote;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.UserName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One use of a view on its host: the command that makes it, and what its validators report.
 *
 * @param problem why a validator without a result has none
 * @param results by the number of the entry
 * @param lacking the numbers of the entries that could not be carried out
 * @param omitted the mount points that have no overlay
 * @param absent the missing paths that each failed validator names
 */
record HostView(
    String problem,
    Map<Integer, Exec.Exited> results,
    Set<Integer> lacking,
    List<String> omitted,
    Map<Integer, List<String>> absent) {

  static final RunAs ROOT = RunAs.user(UserName.of("root"));
  static final int OUTPUT_LIMIT = 65_536;

  private static final Duration VALIDATOR_LIMIT = Duration.ofSeconds(30);
  private static final Duration VIEW_LIMIT = Duration.ofMinutes(5);

  /** As in an apply, the staged file is hidden next to the old one, and has its extension. */
  private static final String STAGED = ".plumb-view.";

  private static final ShellScript START = ShellScript.of(HostView.class, "view-start.sh");
  private static final ShellScript MOUNT = ShellScript.of(HostView.class, "view-mount.sh");
  private static final ShellScript RUN =
      ShellScript.of(HostView.class, "view-run.sh")
          .with("OUTPUT_LIMIT", String.valueOf(OUTPUT_LIMIT));

  /**
   * @param selected the numbers of the validators to run
   * @param pending whether the view has the pending changes, or else shows the host as it is
   * @param viewer the user who makes the view
   */
  static Probe<HostView> probe(
      List<ViewEntry> entries, Set<Integer> selected, boolean pending, RunAs viewer) {
    StringBuilder calls = new StringBuilder();
    for (int i = 0, last = Collections.max(selected); i <= last; i++) {
      String call =
          switch (entries.get(i)) {
            case Edit edit -> pending ? call(edit, edit.path().value()) + " || lacks" : "";
            case Validator validator ->
                selected.contains(i) ? call(validator, pending, viewer) : "";
            case Gap _ -> "";
          };
      if (!call.isEmpty()) {
        calls.append("entry=").append(i).append("; ").append(call).append('\n');
      }
    }
    Command command =
        START
            .command(String.valueOf(VIEW_LIMIT.toSeconds()), MOUNT.text(), RUN.text())
            .withTitle("validators in a view of the host")
            .withInput(Bytes.utf8(calls.toString()))
            .withTimeout(VIEW_LIMIT.plusSeconds(30))
            .unshared();
    return new Probe<>(List.of(command), answers -> Reading.of(read(answers.getFirst())));
  }

  private static String call(Edit edit, String path) {
    return String.join(
        " ",
        edit.operation().name().toLowerCase(Locale.ROOT),
        ShellQuote.quoted(path),
        ShellQuote.allQuoted(edit.arguments().stream()),
        escaped(edit.content()));
  }

  private static String call(Validator validator, boolean pending, RunAs viewer) {
    Command command = validator.command();
    StringBuilder call = new StringBuilder();
    if (validator.program().equals(Optional.of(KnownProgram.NGINX))) {
      call.append("empty_logs; ");
    }
    Stream<String> words = command.words().stream();
    if (validator.file().isPresent()) {
      Edit file = validator.file().get();
      String staged = file.path().parent().child(STAGED + file.path().name()).value();
      words = words.map(word -> word.replace("%s", staged));
      call.append("stage ")
          .append(ShellQuote.allQuoted(Stream.of(file.path().value(), staged)))
          .append(pending ? "; " + call(file, staged) : "")
          .append(" && ");
    }
    StringBuilder script = new StringBuilder("PATH=$PLUMB_TASK_PATH\n");
    command
        .environment()
        .forEach((name, value) ->
            script.append("export ").append(ShellQuote.quoted(name + "=" + value)).append('\n'));
    command
        .folder()
        .ifPresent(folder ->
            script.append("cd -- ").append(ShellQuote.quoted(folder)).append(" || exit 127\n"));
    script.append("exec ").append(ShellQuote.allQuoted(words));
    String user =
        validator.user().equals(viewer)
            ? "root"
            : validator
                .user()
                .user()
                .map(name -> ShellQuote.quoted(name.value()))
                .orElse("\"${SUDO_USER:-${DOAS_USER:-root}}\"");
    return call
        + "run %d %s %s %s || lacks"
            .formatted(
                limit(validator).toSeconds(),
                user,
                escaped(Bytes.utf8(script.toString())),
                escaped(command.input()));
  }

  static Duration limit(Validator validator) {
    return validator.command().timeout().orElse(VALIDATOR_LIMIT);
  }

  /** Returns any bytes as one word for {@code printf %b}. */
  private static String escaped(Bytes content) {
    StringBuilder word = new StringBuilder("'");
    for (byte each : content.toArray()) {
      if (each == '\n' || (each >= ' ' && each <= '~' && each != '\'' && each != '\\')) {
        word.append((char) each);
      } else {
        word.append("\\0").append((each >> 6) & 3).append((each >> 3) & 7).append(each & 7);
      }
    }
    return word.append('\'').toString();
  }

  static HostView failed(String problem) {
    return new HostView(
        problem, new HashMap<>(), new HashSet<>(), new ArrayList<>(), new HashMap<>());
  }

  private static HostView read(Exec answer) {
    String out =
        switch (answer) {
          case Exec.Exited exited -> exited.stdout().utf8();
          case Exec.Killed killed -> killed.stdout().utf8();
          case Exec.TimedOut _, Exec.Unread _, Exec.Lost _ -> "";
        };
    if (answer instanceof Exec.Exited exited && !out.contains("ready\n")) {
      return failed(
          "the host cannot make the view: "
              + exited.err().lines().findFirst().orElse("status " + exited.status()));
    }
    HostView view =
        failed("the view was killed, or took more than " + VIEW_LIMIT.toMinutes() + " minutes");
    // A kill can cut the last line.
    for (String line : out.substring(0, out.lastIndexOf('\n') + 1).lines().toList()) {
      String[] words = line.split(" ", -1);
      switch (words[0]) {
        case "omitted" -> view.omitted.add(line.substring("omitted ".length()));
        case "lacks" -> view.lacking.add(Integer.valueOf(words[1]));
        case "absent" ->
            view.absent
                .computeIfAbsent(Integer.valueOf(words[1]), _ -> new ArrayList<>())
                .add(words[2]);
        case "result" ->
            view.results.put(
                Integer.valueOf(words[1]),
                new Exec.Exited(
                    Integer.parseInt(words[2]),
                    Bytes.of(Base64.getDecoder().decode(words[3])),
                    Bytes.of(Base64.getDecoder().decode(words[4]))));
        default -> {}
      }
    }
    return view;
  }

  /** Returns what a validator has printed, with the real names of staged files. */
  static List<String> lines(Exec.Exited result) {
    // A line that is cut may have a part of a secret, which could not be masked.
    return Stream.of(result.stderr(), result.stdout())
        .map(bytes ->
            bytes.size() < OUTPUT_LIMIT
                ? bytes.utf8()
                : bytes.utf8().substring(0, bytes.utf8().lastIndexOf('\n') + 1))
        .flatMap(text -> text.replace(STAGED, "").lines())
        .filter(line -> !line.isBlank())
        .toList();
  }
}
