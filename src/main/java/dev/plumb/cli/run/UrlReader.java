package dev.plumb.cli.run;

import dev.plumb.function.ControllerAccess;
import dev.plumb.value.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads a URL for a template. Certificates are always verified. */
final class UrlReader {

  private static final int MAX_BYTES = 32 * 1024 * 1024;
  private static final int PIECE = 16 * 1024;
  private static final int MAX_REDIRECTS = 10;

  private UrlReader() {}

  /**
   * @param variables the environment, which may name a proxy
   * @throws IllegalArgumentException with a full sentence that describes the problem
   */
  static String read(ControllerAccess.UrlRequest request, Map<String, String> variables) {
    // Not HttpURLConnection: the start-up replaces its handler of http URLs.
    HttpClient client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(request.proxy() ? new Proxies(variables) : HttpClient.Builder.NO_PROXY)
            .build();
    try {
      URI first = URI.create(request.url());
      URI uri = first;
      for (int i = 0; i < MAX_REDIRECTS; i++) {
        if (!String.valueOf(uri.getScheme())
            .matches(first.toString().startsWith("https:") ? "https" : "https?")) {
          throw new IOException(
              "it must begin with http: or https:, and https: must not lead to http:");
        }
        HttpRequest.Builder get = HttpRequest.newBuilder(uri).timeout(request.timeout());
        // Headers may hold credentials, which another server must not get.
        if (Objects.equals(uri.getRawAuthority(), first.getRawAuthority())) {
          request.headers().forEach(get::header);
        }
        HttpResponse<InputStream> response = client.send(get.build(), BodyHandlers.ofInputStream());
        int status = response.statusCode();
        String next = response.headers().firstValue("Location").orElse(null);
        try (InputStream body = response.body()) {
          if (status / 100 == 2) {
            return text(body, request.timeout());
          }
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
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalArgumentException("The run was interrupted.", e);
    } finally {
      client.shutdownNow();
    }
  }

  /** The client's own timeout ends with the headers, so each piece of the body gets it again. */
  private static String text(InputStream body, Duration timeout)
      throws IOException, InterruptedException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    while (true) {
      FutureTask<byte[]> read = new FutureTask<>(() -> body.readNBytes(PIECE));
      Thread.startVirtualThread(read);
      byte[] piece;
      try {
        piece = read.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      } catch (ExecutionException | TimeoutException e) {
        throw new IOException("the answer is incomplete", e);
      }
      all.writeBytes(piece);
      if (all.size() > MAX_BYTES) {
        throw new IOException("it has more than 32 MiB");
      }
      if (piece.length < PIECE) {
        return Bytes.of(all.toByteArray()).text();
      }
    }
  }

  /** The proxies that the environment names. */
  private static final class Proxies extends ProxySelector {
    private final Map<String, String> variables;

    Proxies(Map<String, String> variables) {
      this.variables = variables;
    }

    @Override
    public List<Proxy> select(URI uri) {
      return List.of(proxy(uri, variables));
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException problem) {
      // There is no other proxy to try.
    }
  }

  private static Proxy proxy(URI uri, Map<String, String> variables) {
    UnaryOperator<String> variable =
        name ->
            variables.getOrDefault(name, variables.getOrDefault(name.toUpperCase(Locale.ROOT), ""));
    String proxy = variable.apply(uri.getScheme() + "_proxy");
    boolean direct =
        Stream.of(variable.apply("no_proxy").split("[,\\s]+"))
            .anyMatch(
                host ->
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
