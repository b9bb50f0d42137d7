package dev.plumb.builtin.pkg;

import dev.plumb.value.Wildcards;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A package as written in a playbook: {@code etcd-server}, {@code etcd-server=3.4.23*}, {@code
 * libc6:amd64}, {@code php*}.
 *
 * @param name may contain *, ? and [characters]
 * @param version the wanted version; may contain * and ?
 * @param orNewer whether the version is a minimum, as in {@code curl>=7.88}
 */
record PackageRequest(String name, Optional<String> version, boolean orNewer) {

  PackageRequest {
    if (name.matches("[*?]+")) {
      throw new IllegalArgumentException(
          "must have a package, but \"%s\" stands for all packages".formatted(name));
    }
    // apt-get removes the package before a last "-".
    if (!name.matches(
        "[a-z0-9*?\\[]([a-z0-9+.*?!\\[\\]-]*[a-z0-9+.*?\\]])?(:[a-z0-9-]*[a-z0-9])?")) {
      throw new IllegalArgumentException(
          "must have a package such as \"etcd-server\" or \"etcd-server=3.4*\", but was \""
              + name
              + "\"");
    }
    if (version.isPresent() && !version.get().matches("[A-Za-z0-9.+:~*?-]*[A-Za-z0-9.+~*?]")) {
      throw new IllegalArgumentException(
          "must have a version such as \"1.2.3-1\" or \"1.2*\" after \"=\", but was \""
              + version.get()
              + "\"");
    }
  }

  public static PackageRequest of(String text) {
    int sign = text.indexOf('=');
    return sign < 0
        ? new PackageRequest(text.strip(), Optional.empty(), false)
        : new PackageRequest(
            text.substring(0, sign).replaceFirst(">$", "").strip(),
            Optional.of(text.substring(sign + 1).strip()),
            text.startsWith(">", sign - 1));
  }

  /** Whether an installed version is the requested one. */
  boolean acceptsVersion(String found) {
    return version.isEmpty()
        || (orNewer
            ? DebianVersion.compare(found, version.get()) >= 0
            : Wildcards.match(version.get(), found));
  }

  /** Whether the name stands for all packages that match it, as {@code php*} does. */
  boolean isPattern() {
    return Wildcards.areIn(name);
  }

  /** Whether a package is requested by this name. */
  boolean acceptsName(String found) {
    return isPattern() ? Wildcards.compile(name).matcher(found).matches() : name.equals(found);
  }

  /** Returns the request for each of these packages that the name stands for. */
  Stream<PackageRequest> expand(Collection<String> packages) {
    return isPattern()
        ? packages.stream()
            .filter(this::acceptsName)
            .sorted()
            .map(one -> new PackageRequest(one, version, orNewer))
        : Stream.of(this);
  }

  /** As apt-get expects it. */
  @Override
  public String toString() {
    return version.filter(_ -> !orNewer).map(v -> name + "=" + v).orElse(name);
  }
}
