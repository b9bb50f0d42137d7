package dev.plumb.builtin.docker.container;

import dev.plumb.builtin.docker.container.ContainerSpec.State;
import dev.plumb.effect.HostEffect.Kind;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.module.internal.StatedEffects;
import java.util.Collections;
import java.util.List;

/** What the changes of {@code docker_container} interrupt and expose. */
final class ContainerEffects {

  private static final String PORTS = "published_ports ";

  private ContainerEffects() {}

  static void state(ContainerSpec spec, StatedEffects effects) {
    String container = "container " + spec.name();
    if (spec.state() == State.ABSENT) {
      effects.add(Kind.REMOVE, container);
      return;
    }
    List<String> rename = List.of("rename", new ContainerSteps(spec).temporaryName(), spec.name());
    effects.addIf(
        spec.imageName().isPresent()
            && effects.found(ContainerState.Absent.class).isEmpty()
            && effects.runs(words -> Collections.indexOfSubList(words, rename) >= 0),
        Kind.REPLACE,
        container);
    effects.addIf(
        spec.restart() && effects.sets(ChangeWords.RUNNING, ChangeWords.RESTARTED),
        Kind.RESTART,
        container);
    effects.addIf(
        (spec.state() == State.STOPPED && effects.sets(ChangeWords.RUNNING, ChangeWords.NO))
            || (spec.handling().paused().orElse(false) && effects.sets("paused", "yes")),
        Kind.STOP,
        container);
    boolean isNew = effects.sets("container", "created");
    if (!effects.areKnown() && effects.found(ContainerState.Present.class).isPresent()) {
      // It is in sync, so its ports are open already.
      return;
    }
    for (String written : spec.ports()) {
      for (PublishedPort port : PublishedPort.parse(written)) {
        effects.addIf(
            !port.host().matches("(127\\.|\\[?::1\\b).*")
                && (isNew || effects.has(PORTS + port.container())),
            Kind.OPEN,
            "port " + written + " of " + container);
      }
    }
  }
}
