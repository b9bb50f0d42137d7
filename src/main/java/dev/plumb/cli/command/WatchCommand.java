package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.tool.watch.WatchServer;
import dev.plumb.tool.watch.Watcher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb watch}: checks playbooks on an interval, as a service. */
public final class WatchCommand implements Subcommand<WatchCommand.Options> {

  /**
   * The options of the command.
   *
   * @param arguments the command line; each round reads the options of a run from it again
   */
  public record Options(
      List<String> arguments,
      Duration interval,
      boolean repair,
      boolean prune,
      Optional<InetSocketAddress> listen,
      Optional<String> onChange) {}

  private final Function<List<String>, ParseResult> parser;

  /**
   * @param parser parses a whole command line
   */
  public WatchCommand(Function<List<String>, ParseResult> parser) {
    this.parser = parser;
  }

  @Override
  public Usage usage() {
    return new Usage("watch", "Check hosts on an interval, serve metrics, and repair drift.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "1..*", "PLAYBOOK", "Playbooks to check.");
    Flags.value(spec, "TIME", "Time between checks, such as 30s or 1h (default: 5m).", "--every");
    Flags.value(
        spec,
        "[ADDRESS:]PORT",
        "Serve Prometheus metrics and the html report (default address: 127.0.0.1).",
        "--listen");
    Flags.value(
        spec,
        "COMMAND",
        "Run this shell command, with the JSON report as input, when the state changes.",
        "--on-change");
    Flags.flag(spec, "Repair drift; never apply pending changes of the playbooks.", "--repair");
    Flags.flag(
        spec,
        "With --repair: also remove what is undeclared in exclusive places.",
        PlaybookCommand.PRUNE);
    ReportOptions.declareDifferences(spec);
    PlaybookCommand.declareSafe(spec);
    HostOptions.declare(spec);
    PlaybookCommand.declareTags(spec);
    ReportOptions.declare(spec);
  }

  /** Each round reads the settings. */
  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    return List.of();
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    if (Flags.has(given, PlaybookCommand.PRUNE) && !Flags.has(given, "--repair")) {
      throw Flags.invalid(PlaybookCommand.PRUNE, "requires --repair");
    }
    PlaybookCommand.requireAllTasks(given, PlaybookCommand.PRUNE);
    return new Options(
        given.originalArgs(),
        interval(Flags.text(given, "--every").orElse("5m")),
        Flags.has(given, "--repair"),
        Flags.has(given, PlaybookCommand.PRUNE),
        Flags.text(given, "--listen").map(WatchCommand::address),
        Flags.text(given, "--on-change"));
  }

  private static Duration interval(String text) {
    if (text.matches("(\\d{1,4}h)?(\\d{1,6}m)?(\\d{1,6}s)?") && text.matches(".*[1-9].*")) {
      return Duration.parse("PT" + text);
    }
    throw Flags.invalid(
        "--every", "must be a time such as 30s, 5m or 1h30m, but is \"" + text + "\"");
  }

  private static InetSocketAddress address(String text) {
    Matcher parts = Pattern.compile("(?:(\\[.+]|[^:]*):)?(\\d{1,5})").matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > 65535) {
      throw Flags.invalid(
          "--listen",
          "must be a port with or without an address, such as 9712, 0.0.0.0:9712 or [::1]:9712,"
              + " but is \"%s\"".formatted(text));
    }
    String host = parts.group(1) == null || parts.group(1).isEmpty() ? "127.0.0.1" : parts.group(1);
    try {
      return new InetSocketAddress(InetAddress.getByName(host), Integer.parseInt(parts.group(2)));
    } catch (UnknownHostException _) {
      throw Flags.invalid("--listen", "names the unknown address \"" + host + "\"");
    }
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    try (WatchedPlaybooks project = project(options, environment)) {
      Watcher watcher = project.watcher(options);
      if (options.listen().isEmpty()) {
        return watcher.run().number();
      }
      try (WatchServer _ = serve(options.listen().get(), watcher, environment)) {
        return watcher.run().number();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return ExitStatus.INTERRUPTED.number();
    }
  }

  WatchedPlaybooks project(Options options, ProcessEnvironment environment) {
    return new WatchedPlaybooks(options.arguments(), parser, environment);
  }

  private static WatchServer serve(
      InetSocketAddress address, Watcher watcher, ProcessEnvironment environment) {
    String name = address.getHostString();
    String host = name.contains(":") ? "[" + name + "]" : name;
    WatchServer server;
    try {
      server = new WatchServer(address, watcher);
    } catch (IOException e) {
      throw new BadInputException(
          "Cannot listen",
          "plumb cannot listen on %s:%d: %s. Name another address or port with --listen."
              .formatted(host, address.getPort(), e.getMessage()));
    }
    environment
        .err()
        .printf(
            "Report: http://%1$s:%2$d/  Metrics: http://%1$s:%2$d/metrics%n", host, server.port());
    if (!address.getAddress().isLoopbackAddress()) {
      environment.printProblems(
          List.of(
              Diagnostic.warning(
                  "Report without authentication",
                  Place.NONE,
                  "Everyone who can reach this address can read the report, including the changed"
                      + " lines of files with --diff. Restrict access with a firewall or a proxy.")));
    }
    environment.err().flush();
    return server;
  }
}
