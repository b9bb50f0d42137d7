package dev.plumb.builtin.crypto.x509;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A time as Ansible's modules for certificates take it: {@code +1w2d} or {@code 20301231235959Z}.
 */
public record CertificateTime(String text) {

  /** The format of results. */
  static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("uuuuMMddHHmmssX").withZone(ZoneOffset.UTC);

  private static final Pattern RELATIVE =
      Pattern.compile(
          "(?i)([+-])(?=\\d)(?:(\\d{1,9})w)?(?:(\\d{1,9})d)?(?:(\\d{1,9})h)?(?:(\\d{1,9})m)?(?:(\\d{1,12})s?)?");
  private static final List<Integer> SECONDS = List.of(604_800, 86_400, 3600, 60, 1);

  public static CertificateTime of(String text) {
    CertificateTime time = new CertificateTime(text);
    try {
      Instant _ = time.from(Instant.EPOCH);
      return time;
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "must be a time such as \"+1w2d\" or \"20301231235959Z\", but was \"" + text + "\"", e);
    }
  }

  public boolean isRelative() {
    return RELATIVE.matcher(text).matches();
  }

  public Instant from(Instant now) {
    Matcher relative = RELATIVE.matcher(text);
    if (!relative.matches()) {
      return FORMAT.parse(text.replaceFirst("^\\d{12}(?=\\D)", "$0\\0\\0"), Instant::from);
    }
    long seconds = 0;
    for (int i = 0; i < SECONDS.size(); i++) {
      seconds +=
          SECONDS.get(i) * Long.parseLong(Objects.requireNonNullElse(relative.group(i + 2), "0"));
    }
    return now.plusSeconds(relative.group(1).equals("-") ? -seconds : seconds);
  }
}
