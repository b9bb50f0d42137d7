package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * The system of the lab hosts of a test: a Debian release, or the user's image.
 *
 * @param hostName the name of such a host in the test of a role
 * @param options those that select it in the lab's script
 */
record LabSystem(String hostName, List<String> options) {
  static final String RELEASE = "--release";
  static final String IMAGE = "--image";

  private static final List<String> RELEASES = List.of("12", "13");

  static void declare(CommandSpec spec) {
    Flags.values(
        spec, "RELEASES", "Debian releases to test on: 12 (default), 13 or 12,13.", RELEASE);
    Flags.value(
        spec, "IMAGE", "Test on this system: a directory, a tar archive or an OCI image.", IMAGE);
  }

  /** Returns the systems that the options name, at least one. */
  static List<LabSystem> read(ParseResult given) {
    if (Flags.has(given, IMAGE)) {
      if (Flags.has(given, RELEASE)) {
        throw Flags.invalid(IMAGE, "cannot be combined with " + RELEASE);
      }
      return List.of(new LabSystem("image", List.of(IMAGE, Flags.text(given, IMAGE).orElse(""))));
    }
    List<String> releases =
        Flags.all(given, RELEASE).stream()
            .flatMap(list -> Stream.of(list.split(",", -1)))
            .map(String::strip)
            .distinct()
            .toList();
    if (!RELEASES.containsAll(releases)) {
      throw Flags.invalid(
          RELEASE, "must be 12, 13 or 12,13, but is \"" + String.join(",", releases) + "\"");
    }
    return (releases.isEmpty() ? RELEASES.subList(0, 1) : releases)
        .stream()
            .map(release -> new LabSystem("debian" + release, List.of(RELEASE, release)))
            .toList();
  }
}
