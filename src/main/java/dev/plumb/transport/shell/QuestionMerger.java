package dev.plumb.transport.shell;

import dev.plumb.remote.Command;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Merges questions that can share a process. */
final class QuestionMerger {

  /** Kernels accept far more, but at least 128 KiB per word, which old ones share. */
  private static final int MOST_ARGUMENT_BYTES = 96 * 1024;

  /**
   * One process for several questions.
   *
   * @param command the first of its questions
   * @param arguments the last words of all of its questions
   * @param places the positions of each answer
   */
  record MergedQuestion(Command command, List<String> arguments, List<List<Integer>> places) {

    MergedQuestion {
      arguments = List.copyOf(arguments);
      places = List.copyOf(places);
    }

    /** Returns the words to run. */
    List<String> words() {
      if (arguments.size() == 1) {
        return command.words();
      }
      List<String> words = new ArrayList<>(prefix(command));
      words.addAll(arguments);
      return words;
    }
  }

  /** A process that still takes questions. */
  private static final class OpenProcess {
    private final Command command;
    private final List<String> arguments = new ArrayList<>();
    private final List<List<Integer>> places = new ArrayList<>();

    /** The arguments, last letter first: all that end alike are neighbours. */
    private final NavigableSet<String> reversed = new TreeSet<>();

    private int bytes;

    private OpenProcess(Command command) {
      this.command = command;
    }

    /** Adds a question, unless the process has no room or its answers could be confused. */
    private boolean add(String argument, List<Integer> where) {
      int size = argument.length() * 3 + 1;
      if (!arguments.isEmpty() && bytes + size > MOST_ARGUMENT_BYTES) {
        return false;
      }
      String key = new StringBuilder(argument).reverse().toString();
      if (endsLikeAnother(key)) {
        return false;
      }
      bytes += size;
      reversed.add(key);
      arguments.add(argument);
      places.add(where);
      return true;
    }

    /** Answers are identified by their endings, so no argument may be a suffix of another. */
    private boolean endsLikeAnother(String key) {
      String before = reversed.floor(key);
      String after = reversed.ceiling(key);
      return (before != null && key.startsWith(before)) || (after != null && after.startsWith(key));
    }

    private MergedQuestion merged() {
      return new MergedQuestion(command, arguments, places);
    }
  }

  private QuestionMerger() {}

  static List<MergedQuestion> merge(List<Command> questions) {
    Map<Object, List<Integer>> places = new LinkedHashMap<>();
    for (int i = 0; i < questions.size(); i++) {
      Object key = questions.get(i).isUnshared() ? i : questions.get(i);
      places.computeIfAbsent(key, _ -> new ArrayList<>()).add(i);
    }
    List<OpenProcess> processes = new ArrayList<>();
    Map<Command, List<OpenProcess>> open = new HashMap<>();
    places.forEach((_, where) -> {
      Command command = questions.get(where.getFirst());
      String argument = command.words().getLast();
      List<OpenProcess> alike =
          isMergeable(command)
              ? open.computeIfAbsent(withoutLast(command), _ -> new ArrayList<>())
              : new ArrayList<>();
      for (OpenProcess process : alike) {
        if (process.add(argument, where)) {
          return;
        }
      }
      OpenProcess process = new OpenProcess(command);
      process.add(argument, where);
      alike.add(process);
      processes.add(process);
    });
    return processes.stream().map(OpenProcess::merged).toList();
  }

  private static boolean isMergeable(Command command) {
    String last = command.words().getLast();
    return command.mergeable()
        && command.words().size() > 1
        && command.input().size() == 0
        && !last.isEmpty()
        && last.indexOf('\0') < 0;
  }

  static MergedQuestion single(Command command, List<Integer> where) {
    return new MergedQuestion(command, List.of(command.words().getLast()), List.of(where));
  }

  private static List<String> prefix(Command command) {
    return command.words().subList(0, command.words().size() - 1);
  }

  private static Command withoutLast(Command command) {
    return new Command(
        prefix(command),
        command.mergeable(),
        command.environment(),
        command.folder(),
        command.input(),
        command.timeout());
  }
}
