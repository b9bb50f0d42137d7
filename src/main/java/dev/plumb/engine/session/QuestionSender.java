package dev.plumb.engine.session;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.hook.QuestionMemory.Question;
import dev.plumb.engine.trace.MeteredHost;
import dev.plumb.engine.trace.Purpose;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.UnreachableException;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends the requests of a session that only read, which may therefore be repeated and extended.
 * Used by one thread at a time.
 */
record QuestionSender(
    HostName host,
    MeteredHost remote,
    StepRunner runner,
    SlowHosts slowHosts,
    PrefetchedAnswers prefetched) {

  List<Exec> ask(Purpose purpose, RunAs as, List<Command> questions) {
    return ask(purpose, List.of(Request.ask(as, questions))).getFirst().answers();
  }

  /**
   * Sends questions in one round trip, together with those that are to be prefetched.
   *
   * @param requests each for another user
   */
  List<Reply> ask(Purpose purpose, List<Request> requests) {
    List<Question> ahead = prefetched.takeUnsent();
    if (ahead.isEmpty()) {
      return send(purpose, requests);
    }
    Map<RunAs, List<Command>> byUser = new LinkedHashMap<>();
    requests.forEach(request -> byUser.put(request.runAs(), new ArrayList<>(request.questions())));
    ahead.forEach(question ->
        byUser.computeIfAbsent(question.as(), _ -> new ArrayList<>()).add(question.command()));
    List<Request> all =
        byUser.entrySet().stream()
            .map(each -> Request.ask(each.getKey(), each.getValue()))
            .toList();
    List<Reply> replies;
    try {
      replies = send(purpose, all);
    } catch (UnreachableException e) {
      // A user of the last run may be gone.
      if (e.isOnlyForUser()
          && all.stream()
              .skip(requests.size())
              .anyMatch(request -> request.runAs().user().isPresent())) {
        return ask(purpose, requests);
      }
      throw e;
    }
    return keepPrefetched(requests, all, replies);
  }

  /** Keeps the answers that follow the requested ones, and returns the replies without them. */
  private List<Reply> keepPrefetched(
      List<Request> requests, List<Request> all, List<Reply> replies) {
    List<Reply> requested = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      Request request = all.get(i);
      List<Exec> answers = replies.get(i).answers();
      int own = i < requests.size() ? requests.get(i).questions().size() : 0;
      for (int j = own; j < answers.size(); j++) {
        prefetched.put(
            new Question(request.runAs(), request.questions().get(j)),
            new PrefetchedAnswers.Answer(answers.get(j), remote.timeOfQuestion(request, j)));
      }
      requested.add(new Reply(List.of(), answers.subList(0, own)));
    }
    return requested.subList(0, requests.size());
  }

  private List<Reply> send(Purpose purpose, List<Request> requests) {
    List<Reply> replies = remote.within(purpose, () -> sendWithRetry(requests));
    for (int i = 0; i < replies.size(); i++) {
      Request request = requests.get(i);
      List<Exec> answers = replies.get(i).answers();
      for (int j = 0; j < answers.size(); j++) {
        prefetched.collect(
            new Question(request.runAs(), request.questions().get(j)),
            new PrefetchedAnswers.Answer(answers.get(j), remote.timeOfQuestion(request, j)));
      }
    }
    return replies;
  }

  /** Probes are safe to repeat: retries once over a new connection. */
  private List<Reply> sendWithRetry(List<Request> questions) {
    List<Reply> replies = slowHosts.await(host, () -> runner.send(remote, questions));
    if (!isLost(replies) || runner.isInterrupted()) {
      return replies;
    }
    replies = slowHosts.await(host, () -> runner.send(remote, questions));
    if (isLost(replies) && !runner.isInterrupted()) {
      throw new UnreachableException(
          Diagnostic.error(
              "Connection lost",
              "The connection to %s was lost twice while it was probed.".formatted(host)));
    }
    return replies;
  }

  static boolean isLost(List<Reply> replies) {
    return replies.stream()
        .flatMap(reply -> reply.answers().stream())
        .anyMatch(Exec.Lost.class::isInstance);
  }
}
