package dev.plumb.remote.ssh;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.Unsupported;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** OpenSSH's configuration files, which set the options of destinations. */
public final class SshConfig {

  private static final int MAX_DEPTH = 16;
  private static final int MAX_PORT = 65_535;
  private static final Pattern WITH_VALUE =
      Pattern.compile(
          "(?i)!?(host|originalhost|user|localuser|localnetwork|version|tagged|command|sessiontype|exec)=");

  private final String localUser;
  private final Path home;
  private final Path systemFolder;
  private final LocalMachine machine;
  private final Map<Path, SshConfigFile> files = new ConcurrentHashMap<>();
  private final Map<List<Object>, List<Path>> matches = new ConcurrentHashMap<>();

  /**
   * @param localUser the user who runs plumb
   * @param systemFolder the directory of ssh_config, {@code /etc/ssh}
   */
  public SshConfig(String localUser, Path home, Path systemFolder) {
    this(localUser, home, systemFolder, LocalMachine.UNKNOWN);
  }

  /** The same for a configuration that can ask about the machine. */
  public SshConfig(String localUser, Path home, Path systemFolder, LocalMachine machine) {
    this.machine = machine;
    this.localUser = localUser;
    this.home = home;
    this.systemFolder = systemFolder;
  }

  /**
   * Returns the options of a destination.
   *
   * @param host the destination, as after {@code ssh}
   * @param first options that override those of the files
   * @throws BadInputException if a file is invalid or asks for something that plumb does not do
   */
  public SshOptions of(String host, List<SshDirective> first) {
    SshOptions options = new SshOptions();
    first.forEach(options::add);
    Search search = new Search(host, host, false, options);
    boolean isRepeated = search.run(files(options));
    if (isRepeated) {
      // As in ssh, the name is settled before the second pass.
      String name = address(host, options);
      options.add(new SshDirective("hostname", List.of(name.replace("%", "%%")), Place.NONE));
      new Search(host, name, true, options).run(files(options));
    }
    return options;
  }

  /** Returns the name to connect to, according to the options. */
  public static String address(String host, SshOptions options) {
    String name = target(host, options);
    // The zone of an IPv6 address is the name of an interface.
    return name.contains(":") ? name : name.toLowerCase(Locale.ROOT);
  }

  private static String target(String host, SshOptions options) {
    return options
        .first("hostname")
        .map(name -> SshTokens.expand(name, name.value(), Map.of("h", host), Map.of()))
        .orElse(host);
  }

  /**
   * Replaces the tokens of ssh_config(5) and environment variables in a word.
   *
   * @param host the destination, as after {@code ssh}
   * @throws BadInputException if one of them has no value
   */
  public String expand(SshDirective directive, String word, String host, SshOptions options) {
    return SshTokens.expand(directive, word, tokens(word, host, options), machine.variables());
  }

  /**
   * Returns the words of a command that ssh runs without a shell.
   *
   * @param more the tokens that only this option has
   */
  public List<String> expandWords(
      SshDirective directive, String host, SshOptions options, Map<String, String> more) {
    Map<String, String> tokens = new HashMap<>(tokens(directive.value(), host, options));
    tokens.putAll(more);
    return SshDirective.words(directive.value(), false, directive.place()).stream()
        .map(word -> SshTokens.expand(directive, word, tokens, machine.variables()))
        .toList();
  }

  /** Replaces the tokens in a line for the shell, which expands variables itself. */
  public String expandLine(SshDirective directive, String line, String host, SshOptions options) {
    Map<String, String> tokens = tokens(line, host, options);
    // An inventory sets these.
    for (String token : List.of("h", "n", "r", "k", "j")) {
      if (line.contains("%" + token) && !SshTokens.isSafeInShell(tokens.getOrDefault(token, ""))) {
        throw SshOptions.invalid(
            directive, "a command for names without special characters of the shell");
      }
    }
    return SshTokens.expandLine(directive, line, tokens);
  }

  private Map<String, String> tokens(String word, String host, SshOptions options) {
    String address = address(host, options);
    String port = options.number("port", MAX_PORT).orElse(22).toString();
    String user = options.text("user").orElse(localUser);
    String jump =
        options
            .text("proxyjump")
            .filter(hosts -> !hosts.equalsIgnoreCase("none"))
            .map(hosts -> hosts.replaceAll("^(.*,)?(ssh://)?(.*@)?\\[?|]?(:\\d+)?$", ""))
            .orElse("");
    String alias = options.text("hostkeyalias").map(a -> a.toLowerCase(Locale.ROOT)).orElse(host);
    Map<String, String> tokens = new HashMap<>();
    tokens.putAll(Map.of("h", address, "n", host, "p", port, "r", user, "j", jump, "k", alias));
    tokens.putAll(Map.of("u", localUser, "d", home.toString()));
    if (word.contains("%i")) {
      machine.userId().ifPresent(id -> tokens.put("i", id));
    }
    if (word.contains("%l") || word.contains("%L") || word.contains("%C")) {
      machine
          .name()
          .ifPresent(name -> {
            tokens.put("l", name);
            tokens.put("L", name.replaceFirst("\\..*", ""));
            tokens.put("C", sha1(name + address + port + user + jump));
          });
    }
    return tokens;
  }

  private static String sha1(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java platform has SHA-1.", e);
    }
  }

  private List<SshConfigFile> files(SshOptions options) {
    List<SshConfigFile> found = new ArrayList<>();
    String named = options.text(SshArguments.CONFIG_FILE).orElse("");
    if (named.equals("none")) {
      return found;
    }
    if (!named.isEmpty()) {
      Path file = named.startsWith("~/") ? home.resolve(named.substring(2)) : Path.of(named);
      return List.of(read(file, home.resolve(".ssh"), List.of()));
    }
    Path own = home.resolve(".ssh/config");
    if (Files.exists(own)) {
      found.add(
          read(
              own,
              home.resolve(".ssh"),
              List.of(localUser, machine.variables().getOrDefault("SUDO_USER", localUser))));
    }
    Path system = systemFolder.resolve("ssh_config");
    if (Files.exists(system)) {
      found.add(read(system, systemFolder, List.of()));
    }
    return found;
  }

  private SshConfigFile read(Path file, Path folder, List<String> owners) {
    return files.computeIfAbsent(file, _ -> SshConfigFile.read(file, folder, owners));
  }

  /** One pass over the files. */
  private final class Search {

    private final String original;
    private final String host;
    private final boolean isFinal;
    private final SshOptions options;
    private boolean wantsFinal;

    /**
     * @param original the destination as the user wrote it
     * @param host the name that Host compares
     * @param isFinal whether this is the repetition that {@code Match final} asks for
     */
    Search(String original, String host, boolean isFinal, SshOptions options) {
      this.original = original;
      this.host = host;
      this.isFinal = isFinal;
      this.options = options;
    }

    /** Returns whether the files must be read again. */
    boolean run(List<SshConfigFile> all) {
      all.forEach(file -> run(file, true, 0));
      return wantsFinal;
    }

    private void run(SshConfigFile file, boolean isActive, int depth) {
      boolean applies = isActive;
      for (SshDirective directive : file.lines()) {
        switch (directive.keyword()) {
          case "host" -> applies = isActive && SshPatterns.matchesAny(host, directive.arguments());
          case "match" -> applies = matches(directive, isActive);
          case "include" -> {
            if (depth == MAX_DEPTH) {
              throw SshDirective.invalid(directive.place(), "Files include each other in a loop.");
            }
            for (String pattern : directive.arguments()) {
              for (Path included : included(directive, pattern, file.folder())) {
                run(read(included, file.folder(), file.owners()), applies, depth + 1);
              }
            }
          }
          default -> {
            if (applies) {
              options.add(directive);
            }
          }
        }
      }
    }

    private List<Path> included(SshDirective include, String pattern, Path folder) {
      try {
        return matching(expand(include, pattern, original, options), folder);
      } catch (BadInputException e) {
        // Current versions of ssh continue, too; older ones take the pattern literally.
        List<Path> literal = matching(pattern, folder);
        if (literal.isEmpty()) {
          options.warn(
              Diagnostic.warning(
                  "Ssh option ignored", include.place(), e.diagnostics().getFirst().detail()));
        }
        return literal;
      }
    }

    private List<Path> matching(String pattern, Path folder) {
      String inHome = pattern.replaceFirst("^~(" + Pattern.quote(localUser) + ")?/+", "");
      return matches.computeIfAbsent(
          List.of(pattern, folder),
          _ -> {
            try {
              return PathPattern.files(inHome.equals(pattern) ? folder : home, inHome);
            } catch (IOException | InvalidPathException e) {
              throw new BadInputException(
                  "Ssh configuration not readable", "%s cannot be read: %s.".formatted(pattern, e));
            }
          });
    }

    /**
     * @param isActive whether the file applies; {@code final} counts also if it does not
     */
    private boolean matches(SshDirective match, boolean isActive) {
      boolean matches = isActive;
      List<String> unsupported = new ArrayList<>();
      List<String> words = new ArrayList<>();
      for (String word : match.arguments()) {
        words.addAll(
            WITH_VALUE.matcher(word).lookingAt() ? List.of(word.split("=", 2)) : List.of(word));
      }
      for (int i = 0; i < words.size(); i++) {
        boolean isNegated = words.get(i).startsWith("!");
        String criterion = words.get(i).substring(isNegated ? 1 : 0).toLowerCase(Locale.ROOT);
        boolean holds;
        switch (criterion) {
          case "all" -> holds = true;
          case "canonical" -> holds = isFinal;
          case "final" -> {
            wantsFinal |= !isFinal;
            holds = isFinal;
          }
          default -> {
            if (++i == words.size()) {
              throw SshDirective.invalid(
                  match.place(), "The criterion \"" + criterion + "\" has no value.");
            }
            String patterns = words.get(i);
            switch (criterion) {
              case "host" -> holds = matchesHost(target(original, options), patterns);
              case "originalhost" -> holds = matchesHost(original, patterns);
              case "user" ->
                  holds = SshPatterns.matchesList(options.text("user").orElse(localUser), patterns);
              case "localuser" -> holds = SshPatterns.matchesList(localUser, patterns);
              case "tagged" ->
                  holds = SshPatterns.matchesList(options.text("tag").orElse(""), patterns);
              case "sessiontype" -> holds = SshPatterns.matchesList("exec", patterns);
              case "exec" -> {
                Optional<Boolean> succeeds =
                    matches && unsupported.isEmpty()
                        ? execute(match, patterns)
                        : Optional.of(false);
                if (succeeds.isEmpty() || !unsupported.isEmpty()) {
                  unsupported.add(criterion);
                  continue;
                }
                holds = succeeds.get();
              }
              default -> {
                unsupported.add(criterion);
                continue;
              }
            }
          }
        }
        matches &= holds != isNegated;
      }
      if (matches && !unsupported.isEmpty()) {
        throw new BadInputException(
            "Unsupported ssh option",
            match.place(),
            "plumb cannot decide whether this block applies to \"%s\": %s"
                .formatted(
                    original,
                    Unsupported.by(
                        "it",
                        "the criterion \"%s\" of Match. Use host, originalhost, user, localuser or tagged."
                            .formatted(unsupported.getFirst()))));
      }
      return matches;
    }

    private Optional<Boolean> execute(SshDirective match, String line) {
      return machine.succeeds(expandLine(match, line, original, options));
    }

    private static boolean matchesHost(String name, String patterns) {
      return SshPatterns.matchesList(
          name.toLowerCase(Locale.ROOT), patterns.toLowerCase(Locale.ROOT));
    }
  }
}
