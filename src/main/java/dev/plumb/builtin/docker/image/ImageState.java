package dev.plumb.builtin.docker.image;

import dev.plumb.host.docker.DockerInspection;
import dev.plumb.host.text.JsonView;
import dev.plumb.value.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** The images on a host. */
sealed interface ImageState {

  /** Docker is missing or stopped. */
  record Unavailable(DockerInspection why) implements ImageState {}

  /**
   * Docker answered.
   *
   * @param images by the names of the task, as far as they exist
   * @param architecture that of the host
   * @param context the digest of a context on the host, if the task compares it
   * @param dockerfile the one of the last build on this host, if it was kept
   */
  record Images(
      Map<String, Image> images,
      String architecture,
      String context,
      Bytes dockerfile,
      boolean hasZstd)
      implements ImageState {
    Images(Map<String, Image> images, String architecture, String context, Bytes dockerfile) {
      this(images, architecture, context, dockerfile, false);
    }

    Images(Map<String, Image> images, String architecture, String context) {
      this(images, architecture, context, Bytes.EMPTY);
    }

    Images(Map<String, Image> images, String architecture) {
      this(images, architecture, "");
    }

    public Images {
      images = Map.copyOf(images);
    }

    Optional<Image> at(String name) {
      return Optional.ofNullable(images.get(name));
    }

    Images with(List<String> names, Image image) {
      Map<String, Image> all = new LinkedHashMap<>(images);
      names.forEach(name -> all.put(name, image));
      return new Images(all, architecture, context, dockerfile, hasZstd);
    }

    Images without(List<String> names) {
      Map<String, Image> all = new LinkedHashMap<>(images);
      names.forEach(all::remove);
      return new Images(all, architecture, context, dockerfile, hasZstd);
    }
  }

  /**
   * An image.
   *
   * @param content its layers and how it starts; unlike the id, the same in each of docker's stores
   */
  record Image(String id, Map<String, String> labels, String content) {
    Image(String id, Map<String, String> labels) {
      this(id, labels, id);
    }

    /** The id of an image that is not created yet. */
    static final String ID_UNKNOWN = "(known after apply)";

    public Image {
      labels = Map.copyOf(labels);
    }

    boolean isSameAs(Image other) {
      return id.equals(other.id) || content.equals(other.content);
    }

    String label(String name) {
      return labels.getOrDefault(name, "");
    }
  }

  /**
   * @param system the architecture, and a second line if the host has zstd
   */
  static ImageState of(DockerInspection look, String system) {
    if (!(look instanceof DockerInspection.Shown(Map<String, JsonView> found))) {
      return new Unavailable(look);
    }
    Map<String, Image> images = new LinkedHashMap<>();
    found.forEach((name, shown) ->
        images.put(
            name,
            new Image(shown.text("Id"), shown.object("Config").map("Labels"), content(shown))));
    return new Images(
        images, system.lines().findFirst().orElse(""), "", Bytes.EMPTY, system.lines().count() > 1);
  }

  private static String content(JsonView image) {
    List<String> layers = image.object("RootFS").texts("Layers");
    JsonView config = image.object("Config");
    return layers.isEmpty()
        ? image.text("Id")
        : List.of(
                layers,
                config.texts("Env"),
                config.texts("Entrypoint"),
                config.texts("Cmd"),
                config.text("User"),
                config.text("WorkingDir"),
                new TreeSet<>(config.object("ExposedPorts").json().map().keySet()),
                new TreeSet<>(config.object("Volumes").json().map().keySet()),
                new TreeMap<>(config.map("Labels")))
            .toString();
  }
}
