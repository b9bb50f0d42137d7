package dev.plumb.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.RunAs;
import dev.plumb.remote.ScriptedHost;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IdleConnectionsTest {

  private final IdleConnections connections = new IdleConnections(2);
  private final List<ScriptedHost> hosts = Stream.generate(ScriptedHost::new).limit(4).toList();

  private List<Boolean> closed() {
    return hosts.stream().map(ScriptedHost::abandoned).toList();
  }

  @Test
  void closesTheOneThatWasIdleTheLongest() {
    hosts.forEach(connections::begin);
    connections.end(hosts.get(2));
    connections.end(hosts.get(0));
    assertThat(closed()).containsOnly(false);

    connections.end(hosts.get(1));

    assertThat(closed()).containsExactly(false, false, true, false);
  }

  @Test
  void keepsThoseThatHoldALockOrAreInUse() {
    hosts.forEach(connections::begin);
    connections.begin(hosts.get(0));
    connections.addLock(hosts.get(1), RunAs.LOGIN);

    hosts.forEach(connections::end);

    assertThat(closed()).containsOnly(false);
  }

  @Test
  void releasesTheLocksOfHostsThatAreNotInUse() {
    hosts.subList(0, 2).forEach(host -> connections.addLock(host, RunAs.LOGIN));
    connections.begin(hosts.get(0));

    connections.releaseLocks();

    assertThat(closed()).containsExactly(false, true, false, false);
    assertThat(hosts.stream().map(host -> connections.hasLock(host, RunAs.LOGIN)))
        .containsExactly(true, false, false, false);
  }
}
