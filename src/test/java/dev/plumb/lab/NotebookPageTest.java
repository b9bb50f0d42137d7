package dev.plumb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.plumb.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The probe of the module notebook_page. */
@Tag("process")
class NotebookPageTest {

  /** Jupyter answers nobody while another host's request makes it import nbconvert. */
  @Test
  void waitsForANotebookThatIsBusy() throws IOException {
    Needs.programs("curl");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/api",
        exchange -> {
          try (exchange) {
            Thread.sleep(Duration.ofSeconds(11));
            exchange.sendResponseHeaders(200, -1);
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
    server.start();
    try {
      String url = "http://127.0.0.1:" + server.getAddress().getPort();
      ProcessBuilder probe =
          new ProcessBuilder(
              "sh", "playbooks/roles/notebook/modules/notebook_page.sh", url, "", "false");

      assertThat(LabHosts.run(probe).out().strip()).isEqualTo("served");
    } finally {
      server.stop(0);
    }
  }
}
