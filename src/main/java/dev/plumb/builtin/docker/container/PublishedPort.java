package dev.plumb.builtin.docker.container;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A published port of a container.
 *
 * @param container {@code 8888/tcp}
 * @param host {@code ADDRESS:PORT}; an empty address means any, an empty port means that docker
 *     chooses one
 */
record PublishedPort(String container, String host) {

  private static final Pattern WRITTEN =
      Pattern.compile(
          "(?i)(?:(?:(\\[[0-9a-f:]+\\]|[0-9.]+):)?(\\d{1,5}(?:-\\d{1,5})?|):)?(\\d{1,5})(?:-(\\d{1,5}))?(?:/(tcp|udp|sctp))?");

  /**
   * Reads {@code 8080:80}, {@code 127.0.0.1:8080:80/udp}, {@code 80} or {@code 8100-8101:80-81}.
   *
   * @throws IllegalArgumentException if the text is invalid
   */
  static List<PublishedPort> parse(String written) {
    Matcher matcher = WRITTEN.matcher(written);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "must have ports such as \"8080:80\", \"127.0.0.1:8100-8101:80-81/udp\" or \"80\", but was given \"%s\""
              .formatted(written));
    }
    String protocol = matcher.group(5) == null ? "tcp" : matcher.group(5).toLowerCase(Locale.ROOT);
    String address = matcher.group(1) == null ? "" : matcher.group(1).replaceAll("[\\[\\]]", "");
    String port = matcher.group(2) == null ? "" : matcher.group(2);
    int first = Integer.parseInt(matcher.group(3));
    int last = matcher.group(4) == null ? first : Integer.parseInt(matcher.group(4));
    if (first == last) {
      // Docker chooses one port of a range on the host.
      return List.of(of(first + "/" + protocol, address, port.replaceFirst("^(\\d+)-\\1$", "$1")));
    }
    int start = port.isEmpty() ? 0 : Integer.parseInt(port.split("-")[0]);
    if (last < first || !(port.isEmpty() || port.equals(start + "-" + (start + last - first)))) {
      throw new IllegalArgumentException(
          "must have ascending ranges of the same length in \"%s\"".formatted(written));
    }
    return IntStream.rangeClosed(first, last)
        .mapToObj(each ->
            of(
                each + "/" + protocol,
                address,
                port.isEmpty() ? "" : String.valueOf(start + each - first)))
        .toList();
  }

  static PublishedPort of(String container, String address, String port) {
    return new PublishedPort(
        container,
        (address.equals("0.0.0.0") ? "" : address) + ":" + (port.equals("0") ? "" : port));
  }
}
