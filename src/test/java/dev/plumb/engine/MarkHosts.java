package dev.plumb.engine;

import dev.plumb.engine.session.Connector;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamedProcess;
import dev.plumb.remote.Target;
import dev.plumb.value.UserName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * Hosts in memory that run the scripts of {@link MarkModule}. Any other command succeeds without
 * output. Thread-safe.
 */
final class MarkHosts implements Connector {

  private static final Exec DONE = Exec.Exited.of(0, "", "");

  /** A script that has run, with the connection and the request that brought it. */
  record Access(Target target, Request request, Command command, String script, String path) {
    String machine() {
      return target.kind() == Target.Kind.LOCAL ? "localhost" : target.address();
    }

    String file() {
      return path.substring(path.lastIndexOf('/') + 1);
    }

    Optional<String> user() {
      return request.runAs().user().map(UserName::value).or(target.login()::user);
    }

    boolean isWrite() {
      return script.equals(MarkModule.WRITE);
    }
  }

  final List<Access> log = new CopyOnWriteArrayList<>();

  /** By machine and path, such as {@code a:/x}. */
  final Map<String, String> files = new ConcurrentHashMap<>();

  /** Called during each write; returns whether that succeeds. */
  Predicate<Access> writing = _ -> true;

  @Override
  public RemoteHost to(Target target) {
    return new RemoteHost() {
      private int roundTrips;

      @Override
      public List<Reply> send(List<Request> requests) {
        roundTrips++;
        return requests.stream().map(request -> answer(target, request)).toList();
      }

      @Override
      public StreamedProcess stream(RunAs as, Command command) {
        throw new UnsupportedOperationException();
      }

      @Override
      public int roundTrips() {
        return roundTrips;
      }

      @Override
      public void abort() {}

      @Override
      public void close() {}
    };
  }

  private Reply answer(Target target, Request request) {
    List<Exec> steps = new ArrayList<>();
    for (Step step : request.steps()) {
      steps.add(step instanceof Step.Run(Command command) ? run(target, request, command) : DONE);
      if (!steps.getLast().exitedWithZero()) {
        return new Reply(steps, List.of());
      }
    }
    return new Reply(
        steps, request.questions().stream().map(each -> run(target, request, each)).toList());
  }

  private Exec run(Target target, Request request, Command command) {
    // The command of a job has the script as its last arguments.
    List<String> words =
        command.words().stream()
            .dropWhile(word -> !word.equals(MarkModule.READ) && !word.equals(MarkModule.WRITE))
            .toList();
    if (words.isEmpty()) {
      return DONE;
    }
    Access access = new Access(target, request, command, words.get(0), words.get(1));
    String file = access.machine() + ":" + access.path();
    log.add(access);
    if (!access.isWrite()) {
      return Exec.Exited.of(0, files.getOrDefault(file, ""), "");
    }
    if (!writing.test(access)) {
      return Exec.Exited.of(1, "", "No space left on device");
    }
    files.put(file, words.get(2));
    return DONE;
  }
}
