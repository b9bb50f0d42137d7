package dev.plumb.transport.ssh;

import dev.plumb.remote.ssh.SshPatterns;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Files of host keys in OpenSSH's format (sshd(8), SSH_KNOWN_HOSTS FILE FORMAT).
 *
 * <p>Only the lines of one host are read: the keys of others are not even decoded. Unlike sshj's
 * own reader, a negated name ("*,!bad") excludes a host from a line and adds none.
 */
final class KnownHosts {

  /** A byte order mark, with one character for each byte. */
  private static final String MARK = "^(\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF)";

  /** The meaning of a line. */
  enum Marker {
    KEY,
    AUTHORITY,
    REVOKED
  }

  /**
   * A key of a host in a file.
   *
   * @param line counts from 1
   * @param key the key in base64, as in the file
   */
  record Entry(Path file, int line, Marker marker, String type, String key) {}

  private static final int SALT_SIZE = 20;

  /** Two threads of one process cannot both hold the file's lock. */
  private static final Object APPENDING = new Object();

  private static final Pattern BLANKS = Pattern.compile("[ \t]+");

  private final Map<Path, Index> indexes = new ConcurrentHashMap<>();

  /** Returns a host's name in the file. */
  static String name(String address, int port) {
    String lower = address.toLowerCase(Locale.ROOT);
    return port == 22 ? lower : "[" + lower + "]:" + port;
  }

  /** Reads the entries of a host; none if the file does not exist. */
  List<Entry> read(Path file, String name) throws IOException {
    byte[] content;
    try {
      content = Files.readAllBytes(file);
    } catch (NoSuchFileException _) {
      return List.of();
    }
    Index index = indexes.get(file);
    if (index == null || !Arrays.equals(index.content, content)) {
      index = new Index(content);
      indexes.put(file, index);
    }
    return entries(index, file, name);
  }

  /** Returns the entries of a host in the output of a program. */
  static List<Entry> parse(byte[] output, Path program, String name) {
    return entries(new Index(output), program, name);
  }

  private static List<Entry> entries(Index index, Path file, String name) {
    List<Entry> entries = new ArrayList<>();
    for (int position : index.linesFor(name)) {
      read(index.lines[position].strip(), file, position + 1, name, entries);
    }
    return entries;
  }

  /** The lines of a file by the names in them: a run looks up each of its hosts. */
  private static final class Index {

    private final byte[] content;
    private final String[] lines;
    private final Map<String, List<Integer>> byName = new HashMap<>();

    /** The lines with a marker, a hash or a pattern. */
    private final List<Integer> others = new ArrayList<>();

    Index(byte[] content) {
      this.content = content;
      // Not decoded as a whole: ssh and plumb append ASCII, also to a file in UTF-16.
      String raw = new String(content, StandardCharsets.ISO_8859_1);
      lines = raw.replace("\0", "").replaceFirst(MARK, "").split("\n", -1);
      for (int position = 0; position < lines.length; position++) {
        add(lines[position].strip(), position);
      }
    }

    private void add(String line, int position) {
      for (int i = 0; i < line.length() && line.charAt(0) != '#'; i++) {
        switch (line.charAt(i)) {
          case '@', '|', '*', '?', '!' -> {
            others.add(position);
            return;
          }
          case ' ', '\t' -> {
            for (String name : line.substring(0, i).toLowerCase(Locale.ROOT).split(",")) {
              byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(position);
            }
            return;
          }
          default -> {}
        }
      }
    }

    /** Returns the positions of the lines that may be about a host. */
    SortedSet<Integer> linesFor(String name) {
      SortedSet<Integer> positions = new TreeSet<>(others);
      positions.addAll(byName.getOrDefault(name, List.of()));
      return positions;
    }
  }

  private static void read(String line, Path file, int number, String name, List<Entry> entries) {
    String[] words = BLANKS.split(line);
    int first = words[0].startsWith("@") ? 1 : 0;
    Marker marker =
        switch (words[0]) {
          case "@cert-authority" -> Marker.AUTHORITY;
          case "@revoked" -> Marker.REVOKED;
          default -> Marker.KEY;
        };
    if (words.length < first + 3 || (first == 1 && marker == Marker.KEY)) {
      return;
    }
    if (matchesHost(words[first], name)) {
      entries.add(new Entry(file, number, marker, words[first + 1], words[first + 2]));
    }
  }

  private static boolean matchesHost(String patterns, String name) {
    if (patterns.startsWith("|1|")) {
      return matchesHash(patterns, name);
    }
    return SshPatterns.matchesAny(name, List.of(patterns.toLowerCase(Locale.ROOT).split(",")));
  }

  private static boolean matchesHash(String hashed, String name) {
    String[] parts = hashed.split("\\|");
    if (parts.length != 4) {
      return false;
    }
    try {
      return hash(Base64.getDecoder().decode(parts[2]), name).equals(hashed);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** Returns a name that reveals no host to a reader of the file. */
  static String hashed(String name) {
    byte[] salt = new byte[SALT_SIZE];
    new SecureRandom().nextBytes(salt);
    return hash(salt, name);
  }

  private static String hash(byte[] salt, String name) {
    try {
      Mac mac = Mac.getInstance("HmacSHA1");
      mac.init(new SecretKeySpec(salt, "HmacSHA1"));
      Base64.Encoder base64 = Base64.getEncoder();
      return "|1|%s|%s"
          .formatted(
              base64.encodeToString(salt),
              base64.encodeToString(mac.doFinal(name.getBytes(StandardCharsets.UTF_8))));
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /**
   * Appends a line to a file, which is created if missing. Lines stay whole when others append at
   * the same time.
   */
  static void append(Path file, String line) throws IOException {
    synchronized (APPENDING) {
      Path folder = file.toAbsolutePath().getParent();
      if (folder != null && !Files.exists(folder)) {
        Files.createDirectories(
            folder,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      }
      try (FileChannel channel =
          FileChannel.open(
              file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        FileLock _ = channel.lock();
        long size = channel.size();
        ByteBuffer last = ByteBuffer.allocate(1);
        boolean unfinished = size > 0 && channel.read(last, size - 1) == 1 && last.get(0) != '\n';
        String text = (unfinished ? "\n" : "") + line + "\n";
        try {
          Channels.newOutputStream(channel.position(size))
              .write(text.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
          // A part of a key would count as another key of the host.
          channel.truncate(size);
          throw e;
        }
      }
    }
  }
}
