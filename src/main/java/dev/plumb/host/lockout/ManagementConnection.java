package dev.plumb.host.lockout;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How plumb itself comes to a host, as the host sees it: what a change must not cut. */
public sealed interface ManagementConnection {

  /** Not over a network. */
  record Local() implements ManagementConnection {}

  /**
   * Over SSH.
   *
   * @param device the interface that packets to the client leave by, when it was asked for
   * @param neighbor the hardware address that packets from the client bear, when it was asked for
   */
  record Ssh(
      String client,
      int clientPort,
      String server,
      int serverPort,
      Optional<String> device,
      Optional<String> neighbor)
      implements ManagementConnection {

    @Override
    public String toString() {
      return "SSH from %s to %s port %d".formatted(client, server, serverPort);
    }
  }

  String SCRIPT = ShellScript.of(ManagementConnection.class, "management-connection.sh").text();

  Pattern ROUTE = Pattern.compile("^\\S+ (?:via (\\S+) )?dev (\\S+) ", Pattern.MULTILINE);

  /** Which connection it is. Asked once, whatever asks. */
  static Probe<ManagementConnection> probe() {
    return Probe.of(Command.shell(SCRIPT), ManagementConnection::parse);
  }

  /** Also by which interface, and from which neighbour. */
  static Probe<ManagementConnection> probeWithRoute() {
    return Probe.of(Command.shell(SCRIPT, "way"), ManagementConnection::parse);
  }

  /** Reads an answer of the question. */
  static Reading<ManagementConnection> parse(Exec.Exited ended) {
    if (!ended.succeeded()) {
      return Reading.unreadable("The connection could not be read: " + ended.err().strip());
    }
    String[] told = ended.out().split("\n", 2);
    List<String> words = List.of(told[0].strip().split(" "));
    if (words.size() != 4) {
      return words.equals(List.of(""))
          ? Reading.of(new Local())
          : Reading.unreadable("The host reported an unexpected connection: " + told[0]);
    }
    String rest = told.length == 1 ? "" : told[1];
    Matcher route = ROUTE.matcher(rest);
    boolean found = route.find();
    Optional<String> device = found ? Optional.of(route.group(2)) : Optional.empty();
    String next = found ? Optional.ofNullable(route.group(1)).orElse(words.get(0)) : words.get(0);
    Optional<String> neighbour =
        rest.lines()
            .map(line -> List.of(line.split(" ")))
            .filter(line -> line.getFirst().equals(next) && line.contains("lladdr"))
            .map(line -> line.get(line.indexOf("lladdr") + 1))
            .findFirst();
    return Reading.of(
        new Ssh(
            words.get(0),
            Integer.parseInt(words.get(1)),
            words.get(2),
            Integer.parseInt(words.get(3)),
            device,
            neighbour));
  }
}
