package dev.plumb.engine.prepare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.state.Probe;
import dev.plumb.transport.shell.Timeouts;
import org.junit.jupiter.api.Test;

class QueryTest {

  @Test
  void keepsTheTimeoutOfAStep() {
    assertThat(Query.IN_TURN.limited(Probe.output("find", "/")).questions().getFirst().timeout())
        .contains(Timeouts.DEFAULT.step());
  }
}
