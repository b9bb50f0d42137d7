package dev.plumb.transport.ssh;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.remote.LoginOptions;
import dev.plumb.remote.Target;
import dev.plumb.remote.ssh.SshConfig;
import dev.plumb.remote.ssh.SshDirective;
import dev.plumb.remote.ssh.SshOptions;
import dev.plumb.remote.ssh.SshTokens;
import dev.plumb.transport.ControlMachine;
import dev.plumb.value.Secret;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a host is reached, or a jump host on the way to it: variables override options, and these
 * override OpenSSH's configuration files.
 */
final class SshSettings {

  private static final int MAX_PORT = 65_535;
  private static final int MAX_HOPS = 16;
  private static final int MAX_SECONDS = 86_400;
  private static final Pattern DESTINATION =
      Pattern.compile("(?:ssh://)?(?:([^@]+)@)?(\\[[^]]+]|[^:]+)(?::(\\d+))?/?");

  private final String label;
  private final Target target;
  private final ControlMachine control;
  private final SshConfig config;
  private final SshOptions options;
  private final String destination;
  private final String address;
  private final int port;
  private final int hops;

  /**
   * Finds the settings of a host.
   *
   * @throws BadInputException if a configuration file cannot be used
   */
  SshSettings(Target target, ControlMachine control, SshConfig config) {
    this(target.host().value(), target, target.address(), first(target), 0, control, config);
  }

  private SshSettings(
      String label,
      Target target,
      String destination,
      List<SshDirective> first,
      int hops,
      ControlMachine control,
      SshConfig config) {
    this.label = label;
    this.target = target;
    this.control = control;
    this.config = config;
    this.hops = hops;
    this.options = config.of(destination, first);
    this.destination = destination;
    this.address = SshConfig.address(destination, options);
    this.port = options.number("port", MAX_PORT).orElse(22);
  }

  private static List<SshDirective> first(Target target) {
    LoginOptions login = target.login();
    List<SshDirective> first = new ArrayList<>();
    login.port().ifPresent(port -> first.add(directive("port", port.toString())));
    login.user().ifPresent(user -> first.add(directive("user", user)));
    first.addAll(login.options());
    return first;
  }

  private static SshDirective directive(String keyword, String value) {
    return new SshDirective(keyword, List.of(value), Place.NONE);
  }

  /** The name for messages. */
  String label() {
    return label;
  }

  String address() {
    return address;
  }

  /**
   * Returns the name to connect to, or an address of the configured family.
   *
   * @throws UnknownHostException if the host has no such address
   */
  String networkAddress() throws UnknownHostException {
    String family = options.text("addressfamily").orElse("any").toLowerCase(Locale.ROOT);
    if (family.equals("any")) {
      return address();
    }
    for (InetAddress each : InetAddress.getAllByName(address())) {
      if (each instanceof Inet6Address == family.equals("inet6")) {
        return each.getHostAddress();
      }
    }
    throw new UnknownHostException(address());
  }

  int port() {
    return port;
  }

  String user() {
    return options.text("user").orElse(control.user());
  }

  SshOptions options() {
    return options;
  }

  Duration connectTimeout() {
    return target
        .login()
        .connectTimeout()
        .or(() -> options.seconds("connecttimeout").map(SshSettings::limit))
        .orElse(target.connectTimeout());
  }

  /** In ssh, 0 means no limit. */
  private static Duration limit(int seconds) {
    return Duration.ofSeconds(seconds == 0 ? MAX_SECONDS : Math.min(seconds, MAX_SECONDS));
  }

  /** How often to try to open the TCP connection. */
  int connectionAttempts() {
    return options.number("connectionattempts", Integer.MAX_VALUE).orElse(1);
  }

  /** How often to send something over an idle connection; 0 if the user has not said. */
  int aliveInterval() {
    return options.seconds("serveraliveinterval").orElse(0);
  }

  /** The private keys that variables name. */
  List<Path> keys() {
    return target.login().keys().stream().map(this::path).toList();
  }

  Optional<Secret> passphrase() {
    return target.login().passphrase();
  }

  /** The password, which a jump host does not get. */
  Optional<Secret> password() {
    return hops > 0 ? Optional.empty() : target.login().password();
  }

  /** Returns whether the options allow a login method. */
  boolean allows(String method) {
    String keyword =
        switch (method) {
          case "publickey" -> "pubkeyauthentication";
          case "password" -> "passwordauthentication";
          default -> "kbdinteractiveauthentication";
        };
    boolean isKindOfYes =
        method.equals("publickey")
            && options
                .text(keyword)
                .filter(text -> text.matches("(?i)unbound|host-bound"))
                .isPresent();
    return (isKindOfYes || options.flag(keyword, true))
        && options
            .text("preferredauthentications")
            .map(methods -> List.of(methods.split(",")).contains(method))
            .orElse(true);
  }

  /** The socket of ssh-agent. */
  Optional<Path> agent() {
    return agent("identityagent");
  }

  private Optional<Path> agent(String keyword) {
    String fromEnvironment = control.variables().getOrDefault("SSH_AUTH_SOCK", "");
    String socket =
        options
            .first(keyword)
            .map(agent ->
                switch (agent.value()) {
                  case "none" -> "";
                  case "SSH_AUTH_SOCK" -> fromEnvironment;
                  case String name when name.startsWith("$") && !name.startsWith("${") ->
                      control.variables().getOrDefault(name.substring(1), "");
                  default -> expanded(agent, agent.value());
                })
            .orElse(fromEnvironment);
    return socket.isEmpty() ? Optional.empty() : Optional.of(path(socket));
  }

  /** The socket of the ssh-agent that programs on the host may use. */
  Optional<Path> forwardedAgent() {
    return switch (options.text("forwardagent").orElse("no").toLowerCase(Locale.ROOT)) {
      case "no", "false" -> Optional.empty();
      case "yes", "true" -> agent();
      default -> agent("forwardagent");
    };
  }

  /** Returns the files that an option names. */
  List<Path> files(String keyword) {
    return options.all(keyword).stream()
        .flatMap(directive -> directive.arguments().stream().map(word -> expanded(directive, word)))
        .filter(name -> !name.equals("none"))
        .map(this::path)
        .toList();
  }

  Path path(String name) {
    return name.startsWith("~/") ? control.home().resolve(name.substring(2)) : Path.of(name);
  }

  private String expanded(SshDirective directive, String word) {
    return config.expand(directive, word, destination, options);
  }

  LoginOptions.HostKeys hostKeys() {
    return target
        .login()
        .hostKeys()
        .or(() ->
            options
                .first("stricthostkeychecking")
                .map(mode ->
                    switch (mode.value().toLowerCase(Locale.ROOT)) {
                      case "yes", "true", "ask" -> LoginOptions.HostKeys.STRICT;
                      case "accept-new" -> LoginOptions.HostKeys.ACCEPT_NEW;
                      case "no", "false", "off" -> LoginOptions.HostKeys.OFF;
                      default -> throw SshOptions.invalid(mode, "yes, ask, accept-new or no");
                    }))
        .orElse(LoginOptions.HostKeys.STRICT);
  }

  /** The files of host keys. New keys are added to the first one. */
  List<Path> knownHosts() {
    List<Path> files = new ArrayList<>();
    target.login().knownHosts().ifPresent(name -> files.add(path(name)));
    if (files.isEmpty()) {
      files.addAll(files("userknownhostsfile"));
    }
    if (files.isEmpty()) {
      files.add(control.home().resolve(".ssh/known_hosts"));
      files.add(control.home().resolve(".ssh/known_hosts2"));
    }
    List<Path> global = files("globalknownhostsfile");
    files.addAll(
        global.isEmpty()
            ? List.of(
                control.sshFolder().resolve("ssh_known_hosts"),
                control.sshFolder().resolve("ssh_known_hosts2"))
            : global);
    return files;
  }

  /**
   * Returns the program that prints more host keys, with its arguments; no word if there is none.
   *
   * @param name the host's name in known_hosts
   */
  List<String> knownHostsCommand(String name, Map<String, String> ofKey) {
    Map<String, String> tokens = new HashMap<>(ofKey);
    tokens.put("H", name);
    return options
        .first("knownhostscommand")
        .filter(command -> !command.value().equalsIgnoreCase("none"))
        .map(command -> config.expandWords(command, destination, options, tokens))
        .orElse(List.of());
  }

  /** The command that passes the data to the host and back. */
  Optional<String> proxyCommand() {
    return options
        .first("proxycommand")
        .filter(command -> !command.value().equalsIgnoreCase("none"))
        .map(command -> {
          String names = address() + destination + user();
          if (!SshTokens.isSafeInShell(names)) {
            throw SshOptions.invalid(
                command, "a command for names without special characters of the shell");
          }
          return config.expandLine(command, command.value(), destination, options);
        });
  }

  /**
   * Returns the last jump host before this one. It knows those before it.
   *
   * @throws BadInputException if the value is invalid
   */
  Optional<SshSettings> jumpHost() {
    Optional<SshDirective> jump = options.first("proxyjump");
    if (jump.isEmpty() || jump.get().value().equalsIgnoreCase("none")) {
      return Optional.empty();
    }
    if (hops == MAX_HOPS) {
      throw SshOptions.invalid(jump.get(), "a jump host that is not reached through itself");
    }
    String value = expanded(jump.get(), jump.get().value());
    int comma = value.lastIndexOf(',');
    Matcher parts = DESTINATION.matcher(value.substring(comma + 1));
    if (!parts.matches()) {
      throw SshOptions.invalid(jump.get(), "[USER@]HOST[:PORT], or several with commas");
    }
    List<SshDirective> first = new ArrayList<>(options.forJumpHosts());
    if (parts.group(1) != null) {
      first.add(directive("user", parts.group(1)));
    }
    if (parts.group(3) != null) {
      first.add(directive("port", parts.group(3)));
    }
    if (comma > 0) {
      first.add(
          new SshDirective("proxyjump", List.of(value.substring(0, comma)), jump.get().place()));
    }
    String name = parts.group(2).replaceAll("[\\[\\]]", "");
    SshSettings host =
        new SshSettings(
            "the jump host " + name + " of " + target.host(),
            target,
            name,
            first,
            hops + 1,
            control,
            config);
    // "Host *" with a jump host applies to the jump host, too.
    return host.address().equals(address()) && host.port() == port()
        ? Optional.empty()
        : Optional.of(host);
  }

  /** Returns whether the questions of a host must not be passed on to the user. */
  boolean isBatchMode() {
    return options.text("batchmode").filter(value -> value.matches("(?i)yes|true")).isPresent();
  }
}
