package dev.plumb.cli.status;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;

/** Requests the address of a proxy from the control machine. It sends no credentials. */
public final class NotebookAddress {

  private static final int PATIENCE_MILLIS = 10_000;

  private NotebookAddress() {}

  /** Returns why a browser on this machine would get no page, if so. */
  public static Optional<String> problem(String url) {
    try {
      HttpURLConnection request =
          (HttpURLConnection) URI.create(url + "/api").toURL().openConnection(Proxy.NO_PROXY);
      request.setInstanceFollowRedirects(false);
      request.setConnectTimeout(PATIENCE_MILLIS);
      request.setReadTimeout(PATIENCE_MILLIS);
      try {
        int status = request.getResponseCode();
        return status == HttpURLConnection.HTTP_OK
            ? Optional.empty()
            : Optional.of("status " + status);
      } finally {
        request.disconnect();
      }
    } catch (SSLHandshakeException e) {
      // The proxy has answered with its certificate, whose CA only the user's browser may know.
      return e.getCause() instanceof CertificateException
          ? Optional.empty()
          : Optional.of(reason(e));
    } catch (SocketTimeoutException _) {
      return Optional.of("timed out");
    } catch (UnknownHostException _) {
      return Optional.of("unknown host");
    } catch (IOException | IllegalArgumentException e) {
      return Optional.of(reason(e));
    }
  }

  private static String reason(Exception e) {
    return Objects.requireNonNullElse(e.getMessage(), "the connection failed");
  }
}
