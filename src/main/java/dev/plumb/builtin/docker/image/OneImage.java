package dev.plumb.builtin.docker.image;

import dev.plumb.builtin.docker.ImageName;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.host.text.JsonView;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** An image on one host: what docker_image_pull and docker_image_build find. */
sealed interface OneImage {

  /**
   * Docker answered.
   *
   * @param id of the image; none if it does not exist
   * @param platform such as linux/arm64/v8; empty without an image
   */
  record Found(Optional<String> id, String platform) implements OneImage {}

  /** Docker is missing or stopped. */
  record Unavailable(DockerInspection reason) implements OneImage {}

  static Probe<OneImage> probe(ImageName name) {
    return DockerInspection.probe("image", List.of(name.value()))
        .map(answer ->
            answer instanceof DockerInspection.Shown(Map<String, JsonView> found)
                ? of(Optional.ofNullable(found.get(name.value())))
                : new Unavailable(answer));
  }

  private static Found of(Optional<JsonView> shown) {
    return new Found(
        shown.map(image -> image.text("Id")),
        shown
            .map(image ->
                "%s/%s/%s"
                    .formatted(image.text("Os"), image.text("Architecture"), image.text("Variant"))
                    .replaceFirst("/$", ""))
            .orElse(""));
  }

  /** Plans with what docker answered. */
  default Plan<OneImage> plan(Function<Found, Plan<OneImage>> planner) {
    return switch (this) {
      case Found found -> planner.apply(found);
      case Unavailable(DockerInspection reason) -> {
        Diagnostic why = DockerInspection.explain(reason);
        yield Plan.blocked(why);
      }
    };
  }

  default Map<String, Value> result(ImageName name) {
    return this instanceof Found(Optional<String> id, String _) && id.isPresent()
        ? Map.of("image", Value.object("Id", id.get(), "RepoTags", List.of(name.value())))
        : Map.of();
  }
}
