package dev.plumb.builtin.net;

import dev.plumb.host.net.Gzip;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The outcome of a request. */
sealed interface UriState {

  /** Not sent, since it may change something on the server. */
  record NotSent() implements UriState {}

  /** Not sent, because of {@code creates} or {@code removes}. */
  record NotDue(String why) implements UriState {}

  /**
   * The server responded.
   *
   * @param headers of the last response, if redirects were followed; names in lower case
   * @param cookies of all responses
   */
  record Response(
      int status, String url, Map<String, String> headers, String body, Map<String, String> cookies)
      implements UriState {

    Response(int status, String url, Map<String, String> headers, String body) {
      this(status, url, headers, body, Map.of());
    }
  }

  /**
   * There is no response.
   *
   * @param why the message of curl
   */
  record NoResponse(String why) implements UriState {}

  /** The host has no curl. */
  record NoCurl() implements UriState {}

  /** Printed by curl after everything else; the sizes separate headers, body and this line. */
  String TRAILER = "\n%{http_code} %{size_header} %{url_effective}";

  Pattern CHARSET = Pattern.compile("(?i)charset=\"?([^\\s;\"]+)");

  Pattern COOKIE = Pattern.compile("(?im)^set-cookie: *([^=;\\s]+) *= *([^;\\r\\n]*)");

  static Reading<UriState> parse(Exec.Exited ended) {
    return parse(ended, true);
  }

  static Reading<UriState> parse(Exec.Exited ended, boolean decompress) {
    if (ended.status() == 127) {
      return Reading.of(new NoCurl());
    }
    byte[] out = ended.stdout().toArray();
    int lastLine = out.length - 1;
    while (lastLine >= 0 && out[lastLine] != '\n') {
      lastLine--;
    }
    if (lastLine < 0) {
      return ended.err().startsWith("curl: ")
          ? Reading.of(new NoResponse(reason(ended)))
          : Reading.unreadable("curl failed: " + reason(ended));
    }
    String[] trailer =
        new String(out, lastLine + 1, out.length - lastLine - 1, StandardCharsets.UTF_8)
            .split(" ", 3);
    if (trailer.length != 3 || !trailer[0].matches("\\d+") || !trailer[1].matches("\\d+")) {
      return Reading.unreadable("The output of curl could not be parsed:\n    " + ended.out());
    }
    int status = Integer.parseInt(trailer[0]);
    // The script exits with 22 for a response whose status is not accepted.
    if (status == 0 || (ended.status() != 0 && ended.status() != 22)) {
      return Reading.of(new NoResponse(reason(ended)));
    }
    int headerEnd = Math.min(Integer.parseInt(trailer[1]), lastLine);
    String blocks = Bytes.of(out, 0, headerEnd).utf8();
    Map<String, String> headers = headers(blocks);
    Map<String, String> cookies = new LinkedHashMap<>();
    COOKIE
        .matcher(blocks)
        .results()
        .forEach(cookie -> cookies.put(cookie.group(1), cookie.group(2)));
    byte[] body = Arrays.copyOfRange(out, headerEnd, lastLine);
    if (decompress && headers.getOrDefault("content-encoding", "").contains("gzip")) {
      // curl has decompressed it already if the task sent Accept-Encoding.
      body = Gzip.decompress(body).orElse(body);
    }
    return Reading.of(
        new Response(status, trailer[2], headers, new String(body, charset(headers)), cookies));
  }

  private static Charset charset(Map<String, String> headers) {
    Matcher named = CHARSET.matcher(headers.getOrDefault("content-type", ""));
    try {
      return named.find() ? Charset.forName(named.group(1)) : StandardCharsets.UTF_8;
    } catch (IllegalArgumentException e) {
      return StandardCharsets.UTF_8;
    }
  }

  private static String reason(Exec.Exited ended) {
    String said = ended.err().strip();
    return said.isEmpty() ? "curl exited with status " + ended.status() : said;
  }

  private static Map<String, String> headers(String blocks) {
    Map<String, String> headers = new LinkedHashMap<>();
    for (String line : blocks.lines().toList()) {
      int colon = line.indexOf(':');
      if (line.startsWith("HTTP/")) {
        headers.clear();
      } else if (colon > 0) {
        headers.merge(
            line.substring(0, colon).toLowerCase(Locale.ROOT),
            line.substring(colon + 1).strip(),
            (first, second) -> first + ", " + second);
      }
    }
    return headers;
  }
}
