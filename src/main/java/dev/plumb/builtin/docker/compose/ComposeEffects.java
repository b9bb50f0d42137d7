package dev.plumb.builtin.docker.compose;

import dev.plumb.change.Change;
import dev.plumb.effect.HostEffect.Kind;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;

/** What the changes of {@code docker_compose_v2} interrupt. */
final class ComposeEffects {

  // The states of a service whose containers "up" replaces.
  static final String OTHER_SETTINGS = "other settings";
  static final String HALF_REPLACED = "half replaced";

  private ComposeEffects() {}

  static void state(ComposeSpec spec, StatedEffects effects) {
    String project =
        "compose project"
            + spec.projectName()
                .or(() -> spec.projectSrc().map(RemotePath::value))
                .map(" "::concat)
                .orElse("");
    switch (spec.state()) {
      case ABSENT ->
          effects.add(Kind.REMOVE, project + (spec.removeVolumes() ? " with its volumes" : ""));
      case RESTARTED -> effects.add(Kind.RESTART, project);
      case PRESENT, STOPPED -> {
        // With a new image, "up" replaces containers that look right now.
        effects.addIf(
            spec.recreate() != ComposeSpec.Recreate.NEVER
                && (!effects.areKnown()
                    || (spec.alwaysActs()
                        && effects.has(change -> !change.before().equals("absent")))),
            Kind.REPLACE,
            "containers of " + project);
        effects.addIf(
            spec.state() == ComposeSpec.State.STOPPED && !effects.areKnown(), Kind.STOP, project);
        effects
            .changes(_ -> true)
            .forEach(change ->
                kind(change)
                    .ifPresent(kind ->
                        effects.add(kind, "service " + change.property() + " of " + project)));
      }
    }
  }

  private static Optional<Kind> kind(Change ofService) {
    if (ofService.after().equals("absent")) {
      return Optional.of(Kind.REMOVE);
    }
    if (ofService.after().equals("stopped")) {
      return Optional.of(Kind.STOP).filter(_ -> !ofService.before().equals("absent"));
    }
    return Optional.of(Kind.REPLACE)
        .filter(_ -> List.of(OTHER_SETTINGS, HALF_REPLACED).contains(ofService.before()));
  }
}
