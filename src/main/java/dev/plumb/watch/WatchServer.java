package dev.plumb.watch;

import com.sun.net.httpserver.HttpExchange;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves the metrics of a watcher at {@code /metrics} and its html report at {@code /}. */
public final class WatchServer implements AutoCloseable {

  private final HTTPServer server;

  /**
   * Starts the server.
   *
   * @throws IOException if the address cannot be bound
   */
  public WatchServer(InetSocketAddress address, Watcher watcher) throws IOException {
    PrometheusRegistry registry = new PrometheusRegistry();
    MultiCollector metrics = watcher::metrics;
    registry.register(metrics);
    boolean loopback = address.getAddress().isLoopbackAddress();
    this.server =
        HTTPServer.builder()
            .inetAddress(address.getAddress())
            .port(address.getPort())
            .registry(registry)
            .defaultHandler(exchange -> servePage(exchange, watcher, loopback))
            .buildAndStart();
  }

  public int port() {
    return server.getPort();
  }

  private static void servePage(HttpExchange exchange, Watcher watcher, boolean loopback)
      throws IOException {
    try (exchange) {
      if (!exchange.getRequestURI().getPath().equals("/")) {
        send(exchange, 404, "text/plain", "The report is at /, the metrics are at /metrics.\n");
      } else if (loopback && !namesLoopback(exchange.getRequestHeaders().getFirst("Host"))) {
        send(exchange, 403, "text/plain", "The Host header must be localhost or an IP address.\n");
      } else {
        Optional<String> page = watcher.state().page();
        if (page.isPresent()) {
          send(exchange, 200, "text/html", page.get());
        } else {
          send(exchange, 503, "text/plain", "The first check has not ended yet.\n");
        }
      }
    }
  }

  /** A web site can resolve its own name to loopback, and would then read the report's diffs. */
  private static boolean namesLoopback(@Nullable String host) {
    return host == null || host.matches("(?i)(localhost|[0-9.]+|\\[[0-9a-f:.]+])(:[0-9]+)?");
  }

  private static void send(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
    exchange.getResponseHeaders().set("Cache-Control", "no-store");
    exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(status, -1);
    } else {
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
