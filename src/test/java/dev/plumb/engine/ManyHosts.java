package dev.plumb.engine;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Reply;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamedProcess;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A run on many simulated hosts, as a separate program, so that its memory can be limited. */
final class ManyHosts {

  private static final int TASKS = 10;

  private ManyHosts() {}

  /** Keeps the things of {@link ThingModule}. */
  private static final class ThingHost implements RemoteHost {

    private final Map<String, String> things = new HashMap<>();

    @Override
    public List<Reply> send(List<Request> requests) {
      return requests.stream()
          .map(request ->
              new Reply(
                  request.steps().stream().map(this::run).toList(),
                  request.questions().stream().map(this::answer).toList()))
          .toList();
    }

    private Exec run(Step step) {
      if (step instanceof Step.Run(Command command) && command.words().getFirst().equals("put")) {
        things.put(command.words().get(1), command.words().get(2));
      }
      return ThingModule.done();
    }

    private Exec answer(Command question) {
      String value = things.get(question.words().getLast());
      return value == null ? ThingModule.missing() : ThingModule.is(value);
    }

    @Override
    public StreamedProcess stream(RunAs as, Command command) {
      throw new UnsupportedOperationException();
    }

    @Override
    public int roundTrips() {
      return 0;
    }

    @Override
    public void abort() {}

    @Override
    public void close() {}
  }

  /**
   * @param args a directory for files, and the number of hosts
   */
  public static void main(String[] args) {
    int count = Integer.parseInt(args[1]);
    StringBuilder inventory = new StringBuilder("all:\n  hosts:\n");
    for (int i = 0; i < count; i++) {
      inventory.append("    h").append(i).append(":\n");
    }
    StringBuilder playbook = new StringBuilder("- hosts: all\n  tasks:\n");
    for (int i = 0; i < TASKS; i++) {
      playbook.append("    - thing: {name: t%d, value: '1'}\n".formatted(i));
    }
    EngineFixture run = new EngineFixture(Path.of(args[0]), _ -> new ThingHost());
    run.run(
        playbook.toString(), inventory.toString(), RunOptions.Mode.APPLY, UnaryOperator.identity());
    System.out.println(
        run.statuses().stream().filter(status -> status.endsWith(" changed")).count());
  }
}
