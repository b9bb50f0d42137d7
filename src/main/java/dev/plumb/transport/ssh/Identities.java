package dev.plumb.transport.ssh;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.remote.UnreachableException;
import dev.plumb.remote.ssh.LoginRejection;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys to offer to a host: the configured ones, those of ssh-agent, and the default files. The
 * agent is only asked if it may be needed.
 */
final class Identities {

  private static final List<String> DEFAULT_FILES =
      List.of("~/.ssh/id_ed25519", "~/.ssh/id_ecdsa", "~/.ssh/id_rsa");

  private final SshSettings settings;
  private final KeyFiles files;
  private final SessionProof session;
  private final boolean agentFirst;
  private final List<String> unusable = new ArrayList<>();
  private @Nullable List<Identity> agentKeys;

  /**
   * @param agentFirst whether the agent's keys precede those of files, as in OpenSSH
   */
  Identities(SshSettings settings, KeyFiles files, SessionProof session, boolean agentFirst) {
    this.agentFirst = agentFirst;
    this.settings = settings;
    this.files = files;
    this.session = session;
  }

  /** Returns the files that may have keys for a host. */
  static List<Path> files(SshSettings host) {
    List<Path> named = new ArrayList<>(host.keys());
    named.addAll(host.files("identityfile"));
    return named.isEmpty() ? DEFAULT_FILES.stream().map(host::path).toList() : named;
  }

  /**
   * Returns the keys in order.
   *
   * @throws UnreachableException while iterating, if a key that a variable names cannot be used
   */
  Iterator<Identity> inOrder() {
    Stream<Supplier<List<Identity>>> sources =
        agentFirst
            ? Stream.of(this::ofAgent, this::ofVariables, this::ofOptions, this::ofDefaultFiles)
            : Stream.of(this::ofVariables, this::ofOptions, this::ofAgent, this::ofDefaultFiles);
    return sources.flatMap(source -> source.get().stream()).iterator();
  }

  /** Returns whether offering the agent's keys first would change the order. */
  static boolean hasFilesBeforeAgent(SshSettings host) {
    return host.agent().isPresent()
        && !host.options().flag("identitiesonly", false)
        && !(host.keys().isEmpty() && host.options().all("identityfile").isEmpty());
  }

  /** The keys that exist but cannot be used, each with the reason. */
  List<String> unusable() {
    return unusable;
  }

  private List<Identity> ofVariables() {
    List<Identity> keys = new ArrayList<>();
    for (Path file : settings.keys()) {
      try {
        keys.addAll(read(file));
      } catch (IOException e) {
        throw new UnreachableException(
            Diagnostic.error(
                LoginRejection.UNUSABLE_KEY,
                "The key file %s for %s %s.".formatted(file, settings.label(), problem(e))));
      }
    }
    return keys;
  }

  private List<Identity> ofOptions() {
    return optional(settings.files("identityfile"));
  }

  private List<Identity> ofAgent() {
    if (settings.options().flag("identitiesonly", false)) {
      return List.of();
    }
    List<Identity> keys = new ArrayList<>();
    agentKeys()
        .forEach(key -> keys.addAll(withCertificates(key, settings.files("certificatefile"))));
    return keys;
  }

  private List<Identity> ofDefaultFiles() {
    return settings.keys().isEmpty() && settings.options().all("identityfile").isEmpty()
        ? optional(DEFAULT_FILES.stream().map(settings::path).toList())
        : List.of();
  }

  private List<Identity> optional(List<Path> candidates) {
    List<Identity> keys = new ArrayList<>();
    for (Path file : candidates) {
      try {
        keys.addAll(read(file));
      } catch (NoSuchFileException _) {
        // Like OpenSSH, which has the same default files.
      } catch (IOException e) {
        unusable.add(file + " " + problem(e));
      }
    }
    return keys;
  }

  private static String problem(IOException e) {
    return switch (e) {
      case NoSuchFileException _ -> "does not exist";
      case FileSystemException _ -> "cannot be read: " + e;
      default -> String.valueOf(e.getMessage());
    };
  }

  /** Reads a key and its certificates. The agent signs for a key that needs it. */
  private List<Identity> read(Path file) throws IOException {
    KeyFile inFile = files.get(file);
    Identity key = inFile;
    if (!inFile.signsAlone()) {
      for (Identity held : agentKeys()) {
        if (inFile.hasPublicKey(held.publicKey())) {
          key = held;
        }
      }
    }
    List<Path> certificates = new ArrayList<>(settings.files("certificatefile"));
    Path beside = Path.of(file.toString().replaceFirst("\\.pub$", "") + "-cert.pub");
    if (Files.exists(beside)) {
      certificates.add(beside);
    }
    return withCertificates(key, certificates);
  }

  private List<Identity> withCertificates(Identity key, List<Path> candidates) {
    List<Identity> keys = new ArrayList<>();
    for (Path file : candidates) {
      try {
        CertifiedKey certified = new CertifiedKey(file, key);
        if (certified.matches()) {
          keys.add(certified);
        }
      } catch (IOException e) {
        unusable.add(file + " " + problem(e));
      }
    }
    keys.add(key);
    return keys;
  }

  private List<Identity> agentKeys() {
    List<Identity> known = agentKeys;
    if (known == null) {
      known = List.of();
      Path socket = settings.agent().orElse(null);
      if (socket != null) {
        try {
          known = new SshAgent(socket, settings.connectTimeout()).keys(session);
        } catch (IOException e) {
          unusable.add("those of ssh-agent at " + socket + ": " + e.getMessage());
        }
      }
      agentKeys = known;
    }
    return known;
  }
}
