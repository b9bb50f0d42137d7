package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.remote.Command;
import dev.plumb.value.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Applies the tasks in {@code src/test/resources/scenarios} to this machine. They prepare a
 * situation in {@code dir}, run a module and assert what it did.
 */
@Tag("slow")
class ModuleScenariosTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "text-files, sh",
    "files, sh",
    "access-lists, setfacl",
    "commands, sh",
    "downloads, curl",
    "requests, curl",
    "archives, curl",
    "git, git",
    "rsync, rsync",
    "certificates, openssl"
  })
  void holds(String scenario, String program) throws IOException {
    assumeTrue(
        LocalModuleRunner.run(Command.shell("command -v \"$1\"", program)).exitedWithZero(),
        program + " is not installed");
    Project project = new Project(folder);
    project.write("tree/sub/a", "a\n");
    project.write("upload.bin", new byte[] {0, 1, 2, 'x'});
    project.write("hello.sh", "#!/bin/sh\necho \"hello [$LC_ALL]\"\n");
    Path dir = Files.createDirectory(folder.resolve("host"));
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> serve(exchange, dir));
    server.start();
    try {
      String tasks = Files.readString(Path.of("src/test/resources/scenarios", scenario + ".yml"));
      int status =
          project.run(
              "apply",
              tasks,
              "-e",
              "dir=" + dir,
              "-e",
              "url=http://127.0.0.1:" + server.getAddress().getPort());
      assertThat(status).as(project.output()).isZero();
    } finally {
      server.stop(0);
    }
  }

  /**
   * Serves the files of a directory; {@code /echo} returns the request. The query has headers of
   * the response, such as {@code Content-Encoding=gzip}.
   */
  private static void serve(HttpExchange exchange, Path dir) throws IOException {
    try (exchange) {
      Path file = dir.resolve(exchange.getRequestURI().getPath().substring(1));
      ByteArrayOutputStream body = new ByteArrayOutputStream();
      String query = Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), "");
      for (String header : query.isEmpty() ? List.<String>of() : List.of(query.split("&"))) {
        exchange.getResponseHeaders().add(header.split("=", 2)[0], header.split("=", 2)[1]);
      }
      try (OutputStream out = query.contains("Encoding=gzip") ? new GZIPOutputStream(body) : body) {
        if (file.endsWith("echo")) {
          out.write(
              Bytes.utf8(exchange.getRequestMethod() + " " + exchange.getRequestHeaders() + "\n")
                  .toArray());
          exchange.getRequestBody().transferTo(out);
        } else if (Files.isRegularFile(file)) {
          Files.copy(file, out);
        }
      }
      exchange.sendResponseHeaders(
          query.contains("Location=") ? 302 : body.size() == 0 ? 404 : 200, body.size());
      body.writeTo(exchange.getResponseBody());
    }
  }
}
