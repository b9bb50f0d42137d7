package dev.plumb.cli.run;

import dev.plumb.language.function.ControllerAccess;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads a URL for a template. Certificates are always verified. */
final class UrlReader {

  private static final int MAX_BYTES = 32 * 1024 * 1024;
  private static final int MAX_REDIRECTS = 10;

  private UrlReader() {}

  /**
   * @param variables the environment, which may name a proxy
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  static String read(ControllerAccess.UrlRequest request, Map<String, String> variables) {
    try {
      URI first = URI.create(request.url());
      URI uri = first;
      for (int i = 0; i < MAX_REDIRECTS; i++) {
        if (!String.valueOf(uri.getScheme())
            .matches(first.toString().startsWith("https:") ? "https" : "https?")) {
          throw new IOException(
              "it must begin with http: or https:, and https: must not lead to http:");
        }
        HttpURLConnection get =
            (HttpURLConnection)
                uri.toURL()
                    .openConnection(request.proxy() ? proxy(uri, variables) : Proxy.NO_PROXY);
        get.setInstanceFollowRedirects(false);
        get.setConnectTimeout(Math.clamp(request.timeout().toMillis(), 1, Integer.MAX_VALUE));
        get.setReadTimeout(get.getConnectTimeout());
        // Headers may hold credentials, which another server must not get.
        if (Objects.equals(uri.getRawAuthority(), first.getRawAuthority())) {
          request.headers().forEach(get::setRequestProperty);
        }
        int status;
        String next;
        try {
          status = get.getResponseCode();
          next = get.getHeaderField("Location");
          if (status / 100 == 2) {
            return text(get);
          }
        } finally {
          get.disconnect();
        }
        if (status / 100 != 3 || next == null || !request.redirects()) {
          throw new IOException("the server answered with status " + status);
        }
        uri = uri.resolve(next);
      }
      throw new IOException("it is redirected more than " + MAX_REDIRECTS + " times");
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "The URL \"%s\" cannot be read: %s."
              .formatted(
                  request.url(),
                  Objects.requireNonNullElse(e.getMessage(), "the connection failed")),
          e);
    }
  }

  private static String text(HttpURLConnection answer) throws IOException {
    byte[] body = answer.getInputStream().readNBytes(MAX_BYTES + 1);
    if (body.length > MAX_BYTES) {
      throw new IOException("it has more than 32 MiB");
    }
    if (body.length < answer.getContentLengthLong()) {
      throw new IOException("the answer is incomplete");
    }
    return Bytes.of(body).text();
  }

  private static Proxy proxy(URI uri, Map<String, String> variables) {
    UnaryOperator<String> variable =
        name ->
            variables.getOrDefault(name, variables.getOrDefault(name.toUpperCase(Locale.ROOT), ""));
    String proxy = variable.apply(uri.getScheme() + "_proxy");
    boolean direct =
        Stream.of(variable.apply("no_proxy").split("[,\\s]+"))
            .anyMatch(host ->
                host.equals("*")
                    || ("." + uri.getHost()).endsWith("." + host.replaceFirst("^\\.", "")));
    if (proxy.isEmpty() || direct) {
      return Proxy.NO_PROXY;
    }
    URI address = URI.create(proxy.contains("://") ? proxy : "http://" + proxy);
    return new Proxy(
        Proxy.Type.HTTP,
        new InetSocketAddress(address.getHost(), address.getPort() < 0 ? 80 : address.getPort()));
  }
}
