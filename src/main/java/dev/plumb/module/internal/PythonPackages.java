package dev.plumb.module.internal;

import dev.plumb.module.Resource;
import java.util.Locale;

/**
 * The names of Python packages, of which {@code Foo_Bar} and {@code foo-bar} are one. Hosts have
 * recorded them as tasks spell them, so a resource keeps that spelling until it is compared.
 */
public final class PythonPackages {

  /** The name of such a resource can begin with its virtual environment and a space. */
  public static final String KIND = "Python package";

  private PythonPackages() {}

  /** Returns the name as pip compares it. */
  public static String normal(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[-_.]+", "-");
  }

  /** Returns the same resource for each spelling of a package, and any other one unchanged. */
  public static Resource normal(Resource resource) {
    if (!resource.kind().equals(KIND)) {
      return resource;
    }
    String name = resource.name();
    int start = name.lastIndexOf(' ') + 1;
    // The last part of a URL or a path is no package name.
    return name.indexOf('/', start) >= 0
        ? resource
        : Resource.of(KIND, name.substring(0, start) + normal(name.substring(start)));
  }
}
