package dev.plumb.transport.shell;

import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.transport.shell.QuestionMerger.MergedQuestion;
import java.util.ArrayList;
import java.util.List;

/**
 * Divides the questions of a script between the loop and its helpers; see {@code concurrent.sh}.
 *
 * @param before what the loop answers before a helper starts. It ends with the last command of a
 *     user, which could otherwise see the processes of a helper
 * @param meanwhile what the loop answers next
 * @param slow what the loop or a helper answers, whichever is free first
 */
record ConcurrentQuestions(
    List<MergedQuestion> before, List<MergedQuestion> meanwhile, List<MergedQuestion> slow) {

  private static final ShellScript FUNCTIONS =
      ShellScript.of(ConcurrentQuestions.class, "concurrent.sh");

  static ConcurrentQuestions of(List<MergedQuestion> all) {
    List<MergedQuestion> ordered = new ArrayList<>();
    List<MergedQuestion> slow = new ArrayList<>();
    int alone = 0;
    for (MergedQuestion question : all) {
      Command command = question.command();
      // Only the loop can read an input.
      if (command.isConcurrent() && command.input().size() == 0) {
        slow.add(question);
      } else {
        ordered.add(question);
        alone = command.isUnshared() ? ordered.size() : alone;
      }
    }
    return slow.isEmpty() || all.size() - alone < 2
        ? new ConcurrentQuestions(all, List.of(), List.of())
        : new ConcurrentQuestions(
            ordered.subList(0, alone), ordered.subList(alone, ordered.size()), slow);
  }

  /**
   * Returns the shell text that starts the helpers.
   *
   * @param first the number of the first slow job
   * @param bodies the shell text of each slow job
   */
  static String start(int first, List<String> bodies) {
    StringBuilder text = new StringBuilder(FUNCTIONS.text()).append("slow() { case $1 in\n");
    for (int i = 0; i < bodies.size(); i++) {
      text.append(first + i).append(") ").append(bodies.get(i)).append(" ;;\n");
    }
    text.append("esac; }; helpers");
    for (int job = first + bodies.size() - 1; job >= first; job--) {
      text.append(' ').append(job);
    }
    return text.append('\n').toString();
  }
}
