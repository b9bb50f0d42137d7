package dev.plumb.lab;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/**
 * A server in the lab's network with files for apt, npm and pip, and a registry that has debian:12
 * and, for a login, team/app:1. Like Docker Hub, it gives everybody a token. It answers a request
 * to a proxy in the same way.
 */
final class LabSources implements AutoCloseable {

  private final HttpServer server;

  LabSources() throws IOException {
    server = HttpServer.create(new InetSocketAddress(LabHosts.gateway(), 0), 0);
    server.createContext("/", LabSources::answer);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  String authority() {
    return server.getAddress().getHostString() + ":" + port();
  }

  String url() {
    return "http://" + authority();
  }

  private static void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (path.equals("/token")) {
      send(exchange, 200, "{\"token\": \"anybody\", \"expires_in\": 300}");
    } else if (!path.startsWith("/v2/")) {
      send(
          exchange,
          path.matches(".*(InRelease|gpg)") ? 404 : 200,
          "Date: Sat, 01 Jan 2022 00:00:00 UTC\n");
    } else if (!"Bearer anybody".equals(exchange.getRequestHeaders().getFirst("Authorization"))
        || path.startsWith("/v2/team/")) {
      exchange
          .getResponseHeaders()
          .add(
              "WWW-Authenticate",
              "Bearer realm=\"http://%s/token\",service=\"lab\""
                  .formatted(exchange.getRequestHeaders().getFirst("Host")));
      send(exchange, 401, "{}");
    } else {
      send(exchange, path.equals("/v2/library/debian/manifests/12") ? 200 : 404, "{}");
    }
  }

  private static void send(HttpExchange exchange, int status, String text) throws IOException {
    try (exchange) {
      byte[] body = text.getBytes(StandardCharsets.UTF_8);
      boolean head = exchange.getRequestMethod().equals("HEAD");
      exchange.sendResponseHeaders(status, head ? -1 : body.length);
      if (!head) {
        exchange.getResponseBody().write(body);
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
