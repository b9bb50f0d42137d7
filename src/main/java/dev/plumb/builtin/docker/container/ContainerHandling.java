package dev.plumb.builtin.docker.container;

import dev.plumb.diagnostic.Unsupported;
import dev.plumb.module.Arg;
import dev.plumb.module.internal.Creation;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Arguments for how a container is run, compared and removed. None of them is a property of it. */
record ContainerHandling(
    @Arg(
            doc =
                "Whether the task leaves the container running. With false, it waits for its end, and fails unless the status is 0. Default: true.",
            example = "false")
        Optional<Boolean> detach,
    @Arg(doc = "With detach false: whether to remove the container after its end.") boolean cleanup,
    @Arg(
            doc =
                "Whether the processes of a started container are frozen. Left unchanged by default.",
            example = "true")
        Optional<Boolean> paused,
    @Arg(doc = "Whether the container is killed instead of stopped.", aliases = "forcekill")
        boolean forceKill,
    @Arg(doc = "With force_kill: the signal. Default: KILL.", example = "SIGINT")
        Optional<String> killSignal,
    @Arg(
            doc = "Whether the anonymous volumes of a removed container are kept. Default: true.",
            example = "false")
        Optional<Boolean> keepVolumes,
    @Arg(
            doc =
                "How arguments are compared, by name or for * all: ignore, strict (the container has no further items) or allow_more_present.",
            example = "{image: ignore, env: strict}")
        Map<String, Comparison> comparisons,
    @Arg(
            doc = "Whether another name for the same image replaces the container.",
            example = "recreate",
            defaultValue = "ignore")
        NameMismatch imageNameMismatch,
    @Arg(
            doc = "A file on the host with environment variables; \"env\" overrides them.",
            example = "/etc/app.env")
        Optional<RemotePath> envFile,
    @Arg(doc = "The address of the host for published ports without one.", example = "127.0.0.1")
        Optional<String> defaultHostIp,
    @Arg(
            doc =
                "Whether a container with \"networks\" is only in these; with false it is in the default network too. Default: true."
                    + Creation.DOC,
            example = "false")
        Optional<Boolean> networksCliCompatible,
    @Arg(
            doc =
                "Whether the result has docker's mapping in container.State.Health, instead of its status. Default: false; in Ansible content, true.",
            example = "true",
            ansibleDefault = "true")
        Optional<Boolean> healthDetails,
    @Arg(
            doc =
                "The time that docker has to remove a container with auto_remove. Default: 2 minutes.",
            example = "30")
        Optional<Duration> removalWaitTimeout,
    @Arg(
            doc =
                "Accepted for Ansible compatibility; ignored: with detach false, the result always has the output.")
        boolean outputLogs,
    @Arg(
            doc =
                "With compatibility, a list in command or entrypoint is joined and split like a line. By default it is a list of words.",
            example = "correct")
        Optional<String> commandHandling,
    @Arg(
            doc =
                "With compatibility, auto_remove, init, interactive, memory, paused, privileged, read_only and tty are off unless the task sets them. By default they are not compared.",
            example = "no_defaults")
        Optional<String> containerDefaultBehavior,
    @Arg(
            doc =
                "The image whose defaults a strict comparison allows. current-image is an error where it would differ: if the image is not compared.",
            example = "desired-image")
        Optional<String> imageComparison,
    @Arg(
            doc =
                "With fail, the task fails if it compares labels strictly and lacks a label of the image.",
            example = "ignore")
        Optional<String> imageLabelMismatch) {

  ContainerHandling {
    if (containerDefaultBehavior.equals(Optional.of("compatibility")) && paused.isEmpty()) {
      paused = Optional.of(false);
    }
    if (imageComparison.equals(Optional.of("current-image"))
        && comparisons.getOrDefault("image", comparisons.get("*")) == Comparison.IGNORE
        && comparisons.containsValue(Comparison.STRICT)) {
      throw Unsupported.limit(
          "\"image_comparison: current-image\" with an ignored image and a strict comparison; use allow_more_present");
    }
  }

  /** How an argument is compared. */
  enum Comparison {
    ALLOW_MORE_PRESENT,
    STRICT,
    IGNORE
  }

  /** What another name of the same image causes. */
  enum NameMismatch {
    IGNORE,
    RECREATE
  }

  Comparison comparison(String argument) {
    String alias =
        switch (argument) {
          case "published_ports" -> "ports";
          case "log_options" -> "log_opt";
          case "env_file" -> "env";
          default -> argument;
        };
    return Stream.of(argument, alias, "*")
        .filter(comparisons::containsKey)
        .findFirst()
        .map(comparisons::get)
        .orElse(Comparison.ALLOW_MORE_PRESENT);
  }

  boolean waitsForEnd() {
    return !detach.orElse(true);
  }
}
