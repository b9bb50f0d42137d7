package dev.plumb.value;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Masks known secrets, and the passwords in URLs, in every text that leaves plumb.
 *
 * <p>Works by value: a secret is masked wherever it occurs, whatever template, command or error
 * contains it and however it is escaped there ({@link EscapedText}). Thread-safe.
 */
public final class Redaction {

  /**
   * The lines in this many characters of an encrypted file are registered. Each line slows down all
   * output, so reports must not show larger files with secrets at all.
   */
  public static final int MAX_FILE = 256 * 1024;

  /** Masking shorter ones would garble every output and protect nothing. */
  private static final int MIN_LENGTH = 4;

  /** Characters around a secret that quoting adds or removes. */
  private static final Pattern MARGIN = Pattern.compile("^[\\s\\\\'\"]+|[\\s\\\\'\"]+$");

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");
  private static final Pattern SPACED_WORD = Pattern.compile("[^\\s'\"]+");

  private static final Pattern SECRET_NAME =
      Pattern.compile(
          "(?i)(?:.*_)?(?:pass(?:word|wd|phrase)?|secret|(?<!cluster_)token|api_?key|private_key)");

  /** The last two letters of each name that {@link #SECRET_NAME} matches. */
  private static final Set<String> SECRET_ENDINGS =
      Set.of("ss", "rd", "wd", "se", "et", "en", "ey");

  /** All but tabs and ends of lines, and those that reverse the direction of text. */
  private static final Pattern CONTROL =
      Pattern.compile(
          "[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x9f\\u202a-\\u202e\\u2066-\\u2069]|\\r(?!\\n)");

  /** The lines of secrets by the number of their first letter or digit, or 0 for all others. */
  private final Map<Integer, Set<String>> lines = new ConcurrentHashMap<>();

  /** A bit for each key of the lines, which saves a lookup for most characters of the output. */
  private final AtomicLong keys = new AtomicLong();

  /** Null in the instance that {@link #withoutCredentials} returns. */
  private final @Nullable Redaction secretsOnly;

  private volatile boolean off;

  public Redaction() {
    this(new Redaction(null));
  }

  private Redaction(@Nullable Redaction secretsOnly) {
    this.secretsOnly = secretsOnly;
  }

  /**
   * Returns a view that knows the secrets, but no {@link Credentials}. Those are guesses that grow
   * with each release, so no stored identity and no refusal may depend on them.
   */
  public Redaction withoutCredentials() {
    return secretsOnly == null ? this : secretsOnly;
  }

  /** Registers an environment variable or an argument, if it has the name of a credential. */
  public void registerCredential(String name, String value) {
    if (Credentials.isCredential(name, value)) {
      registerText(value);
    }
  }

  /** Returns what registers the results that a function has made of a secret or a credential. */
  public Consumer<String> derivedFrom(String source) {
    return withoutCredentials().isSecret(source)
        ? text -> register(Secret.of(text))
        : this::registerText;
  }

  /** As {@link #apply}, and masks {@link Credentials} too: for arguments, jobs and logs. */
  public String filter(String text) {
    return off || secretsOnly == null ? apply(text) : withoutControls(Credentials.mask(mask(text)));
  }

  /** Returns whether the value of a variable with this name is expected to be secret. */
  public static boolean isSecretName(String name) {
    // Templates ask for each variable that they read, and the pattern backtracks.
    return name.length() > 2
        && SECRET_ENDINGS.contains(name.substring(name.length() - 2).toLowerCase(Locale.ROOT))
        && SECRET_NAME.matcher(name).matches();
  }

  /** Returns whether a variable is a secret by its name: a text, but no template. */
  public static boolean isSecret(String name, Value value) {
    return value instanceof Value.Text text
        && !text.template()
        && !text.text().isEmpty()
        && isSecretName(name);
  }

  /** Registers the values of a mapping whose names are those of secrets. */
  public void registerByName(Map<String, Value> vars) {
    vars.forEach(this::registerByName);
  }

  /**
   * Registers a value whose name is that of a secret.
   *
   * @param path its name, behind those of the mappings around it: {@code db.password}
   */
  public void registerByName(String path, Value value) {
    // An item of a list has no name, and a list can have millions.
    if (!path.endsWith("]") && isSecret(path.substring(path.lastIndexOf('.') + 1), value)) {
      register(Secret.of(value.toString()));
    }
  }

  public void register(Secret secret) {
    registerText(secret.reveal());
    if (secretsOnly != null) {
      secretsOnly.register(secret);
    }
  }

  private void registerText(String text) {
    text.lines().forEach(this::registerLine);
    // A tool breaks base64 into lines of this length.
    for (String line : Base64.getMimeEncoder().encodeToString(utf8(text)).split("\r\n")) {
      add(line);
    }
  }

  private void registerLine(String line) {
    String core = MARGIN.matcher(line).replaceAll("");
    if (core.length() >= MIN_LENGTH) {
      add(core);
      addBase64(line);
      addBase64(core);
    }
  }

  /** Registers what base64 makes of a text, which depends on the number of bytes before it. */
  private void addBase64(String text) {
    for (int before = 0; before < 3; before++) {
      byte[] bytes = utf8("\0".repeat(before) + text);
      for (Base64.Encoder encoder : List.of(Base64.getEncoder(), Base64.getUrlEncoder())) {
        // Without the characters at both ends that contain bits of other text.
        add(encoder.encodeToString(bytes).substring((before * 8 + 5) / 6, bytes.length * 8 / 6));
      }
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private void add(String line) {
    if (line.length() >= MIN_LENGTH) {
      int key = key(line.charAt(0));
      lines.computeIfAbsent(key, _ -> ConcurrentHashMap.newKeySet()).add(line);
      keys.updateAndGet(bits -> bits | (1L << key));
    }
  }

  private static int key(char first) {
    int letter = (first | 0x20) - 'a';
    if (letter >= 0 && letter < 26) {
      return 11 + letter;
    }
    return first >= '0' && first <= '9' ? 1 + first - '0' : 0;
  }

  /** Shows everything from now on, for a command that prints secrets on request. */
  public void turnOff() {
    off = true;
    withoutCredentials().off = true;
  }

  /** Returns whether {@link #turnOff} was called. */
  public boolean isOff() {
    return off;
  }

  /** Returns whether the text contains a secret. */
  public boolean hasSecret(String text) {
    long known = keys.get();
    for (int i = 0; !off && known != 0 && i < text.length(); i++) {
      if ((known & (1L << key(text.charAt(i)))) != 0 && endOfSecret(text, i) > 0) {
        return true;
      }
    }
    return !off && !withoutUrlPasswords(text).equals(text);
  }

  /** Returns whether the text consists of secrets. */
  public boolean isSecret(String text) {
    String masked = lines.isEmpty() ? text : mask(text);
    return !masked.equals(text)
        && masked.replace(Secret.MASK, "").replaceAll("[\\s\\\\'\"]", "").length() < MIN_LENGTH;
  }

  /** Returns the text with every known secret masked and without control characters. */
  public String apply(String text) {
    return off ? text : withoutControls(mask(text));
  }

  /**
   * As {@link #apply}, and masks each word of a secret too: a parser quotes the word at which it
   * stops.
   */
  public String applyByWord(String text) {
    Set<String> words = new HashSet<>();
    lines
        .values()
        .forEach(
            some ->
                some.forEach(
                    line -> {
                      words.addAll(List.of(line.split("[\\s'\"]+", -1)));
                      WORD.matcher(line)
                          .results()
                          .map(MatchResult::group)
                          .filter(word -> word.length() >= MIN_LENGTH)
                          .forEach(words::add);
                    }));
    words.removeIf(word -> word.length() < 2);
    String masked = apply(text);
    for (Pattern unit : off || words.isEmpty() ? List.<Pattern>of() : List.of(SPACED_WORD, WORD)) {
      masked =
          unit.matcher(masked)
              .replaceAll(
                  found ->
                      Matcher.quoteReplacement(
                          words.contains(found.group()) ? Secret.MASK : found.group()));
    }
    return masked;
  }

  /**
   * Returns the text with control characters in JSON's spelling: output of a host must not change
   * the terminal.
   */
  public static String withoutControls(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if ((c < ' ' && c != '\n') || c > '~') {
        return CONTROL
            .matcher(text)
            .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
      }
    }
    return text;
  }

  /** Returns the text with every known secret masked. */
  public String mask(String text) {
    if (off) {
      return text;
    }
    return withoutUrlPasswords(lines.isEmpty() ? text : withoutSecrets(text));
  }

  /** Returns a text in which no secret is wrapped, so that its lines can be masked one by one. */
  public String unwrap(String text) {
    StringBuilder joined = new StringBuilder();
    int copied = 0;
    for (int i = 0; !off && !lines.isEmpty() && i < text.length(); i++) {
      int end = endOfSecret(text, i);
      if (end > copied) {
        int from = Math.max(i, copied);
        String secret = text.substring(from, end);
        joined
            .append(text, copied, from)
            .append(
                secret.contains("\n")
                    ? EscapedText.LINE_BREAK.matcher(secret).replaceAll(" ")
                    : secret);
        copied = end;
      }
    }
    return copied == 0 ? text : joined.append(text, copied, text.length()).toString();
  }

  /** Returns the beginning of a text. It is masked first: a cut secret would not be recognized. */
  public String head(String text, int length) {
    String masked = off || secretsOnly == null ? mask(text) : Credentials.mask(mask(text));
    return masked.substring(0, Math.min(length, masked.length()));
  }

  /** Returns the end of a text, which is masked first if it is too long. */
  public String tail(String text, int length) {
    String masked = text.length() > length ? head(text, Integer.MAX_VALUE) : text;
    return masked.substring(Math.max(0, masked.length() - length));
  }

  /** As {@link #apply}, but a password in a URL is masked only if it is a known secret. */
  public String applyKnown(String text) {
    return off ? text : withoutControls(withoutSecrets(text));
  }

  private static String withoutUrlPasswords(String text) {
    return text.contains("://") ? Credentials.withoutUrlPasswords(text) : text;
  }

  private String withoutSecrets(String text) {
    return replaceSecrets(text, Secret.MASK);
  }

  /** Returns the text with a placeholder for each known secret, and no other change. */
  public String replaceSecrets(String text, String placeholder) {
    StringBuilder masked = new StringBuilder();
    int copied = 0;
    long known = keys.get();
    for (int i = 0; i < text.length(); i++) {
      int end = (known & (1L << key(text.charAt(i)))) == 0 ? 0 : endOfSecret(text, i);
      if (end > 0) {
        if (i >= copied) {
          masked.append(text, copied, i).append(placeholder);
        }
        copied = Math.max(copied, end);
      }
    }
    return copied == 0 ? text : masked.append(text, copied, text.length()).toString();
  }

  /** Returns where the longest secret that begins at an index ends, or 0. */
  private int endOfSecret(String text, int from) {
    int end = 0;
    for (String line : lines.getOrDefault(key(text.charAt(from)), Set.of())) {
      end = Math.max(end, EscapedText.end(text, from, line));
    }
    return end;
  }
}
