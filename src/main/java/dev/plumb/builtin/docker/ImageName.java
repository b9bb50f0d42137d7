package dev.plumb.builtin.docker;

/**
 * The name of an image with its tag or digest, in docker's form.
 *
 * @param value {@code registry:5000/app:1}, {@code debian@sha256:...}
 */
public record ImageName(String value) {

  public ImageName {
    if (!value.matches("[a-z0-9][\\w.:/-]*(@sha256:[0-9a-f]{64})?")) {
      throw new IllegalArgumentException(
          "must be the name of an image in lower case, such as \"app:1\" or \"registry:5000/team/app\", but was \"%s\""
              .formatted(value));
    }
  }

  public static ImageName of(String value) {
    return new ImageName(value);
  }

  /** Rejects a tag that Docker does not accept. */
  public static void checkTag(String tag) {
    if (!tag.matches("\\w[\\w.-]{0,127}")) {
      throw new IllegalArgumentException(
          "must have up to 128 letters, digits, \"_\", \".\" and \"-\" as \"tag\", but was given \""
              + tag
              + "\"");
    }
  }

  boolean hasTag() {
    return hasTag(value);
  }

  private static boolean hasTag(String name) {
    return name.contains("@") || name.lastIndexOf(':') > name.lastIndexOf('/');
  }

  /** Returns the name with this tag, unless it has a tag or digest. */
  public ImageName withTag(String tag) {
    return hasTag() ? this : new ImageName(value + ":" + tag);
  }

  @Override
  public String toString() {
    return value;
  }
}
