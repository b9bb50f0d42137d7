package dev.plumb.builtin.docker.container;

import dev.plumb.module.Arg;
import dev.plumb.shell.ShellQuote;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A container's health check: the argument {@code healthcheck}. */
record Healthcheck(
    @Arg(
            doc =
                "A shell command in the container that succeeds if it is healthy; or a list that begins with CMD, CMD-SHELL or NONE.",
            example = "'curl -f http://localhost:8888/api'")
        List<String> test,
    @Arg(doc = "The time between two checks.", example = "10s") Optional<Duration> interval,
    @Arg(doc = "The timeout of a check.", example = "5s") Optional<Duration> timeout,
    @Arg(doc = "The number of consecutive failures that make it unhealthy.", example = "3")
        Optional<Integer> retries,
    @Arg(doc = "The time after the start in which failures do not count.", example = "30s")
        Optional<Duration> startPeriod) {

  static final List<String> NONE = List.of("NONE");

  /** Returns a test as docker's command line can set it: for a shell, or none. */
  static List<String> forShell(List<String> test) {
    if (test.isEmpty() || test.equals(NONE)) {
      return test;
    }
    List<String> rest = test.subList(1, test.size());
    return List.of(
        "CMD-SHELL",
        switch (test.getFirst()) {
          case "CMD" -> ShellQuote.allQuoted(rest.stream());
          case "CMD-SHELL" -> String.join(" ", rest);
          default -> String.join(",", test);
        });
  }
}
