package dev.plumb.host.net;

import dev.plumb.diagnostic.Unsupported;
import dev.plumb.module.Arg;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The arguments that modules with HTTP requests share. */
public record HttpOptions(
    @Arg(
            doc = "Whether the proxy in the environment of the task is used. Default: true.",
            example = "false")
        Optional<Boolean> useProxy,
    @Arg(
            doc =
                "Whether a request without a login takes one from ~/.netrc. Default: only with wget; in Ansible content, true.",
            example = "true",
            ansibleDefault = "true")
        Optional<Boolean> useNetrc,
    @Arg(doc = "Whether to log in with Kerberos. The host needs curl.") boolean useGssapi,
    @Arg(
            doc =
                "Whether a response with Content-Encoding: gzip is decompressed. Default: true, except that get_url outside Ansible content keeps a file whose name ends with gz as it is.",
            example = "false",
            ansibleDefault = "true")
        Optional<Boolean> decompress,
    @Arg(doc = "The header User-Agent.", example = "deploy/1.0") Optional<String> httpAgent,
    @Arg(
            doc = "The TLS ciphers, in the format of OpenSSL.",
            example = "[ECDHE-RSA-AES128-GCM-SHA256]")
        List<String> ciphers,
    @Arg(
            doc =
                "Headers that a redirect must not pass to another server: Authorization and Cookie, which curl never passes on.",
            example = "[Authorization]")
        List<String> unredirectedHeaders) {

  /** The defaults. */
  public static final HttpOptions NONE =
      new HttpOptions(
          Optional.empty(),
          Optional.empty(),
          false,
          Optional.empty(),
          Optional.empty(),
          List.of(),
          List.of());

  /**
   * Throws, in the constructor of a spec, if a redirect would pass on a header against the task.
   */
  public void checkRedirects(Map<String, String> headers) {
    for (String name : unredirectedHeaders) {
      if (!name.matches("(?i)authorization|cookie")
          && headers.keySet().stream().anyMatch(name::equalsIgnoreCase)) {
        throw Unsupported.limit(
            "other headers than Authorization and Cookie in \"unredirected_headers\", which has "
                + name);
      }
    }
  }

  /** Returns the options with another default of {@code decompress}. */
  public HttpOptions withDecompressDefault(boolean fallback) {
    return new HttpOptions(
        useProxy,
        useNetrc,
        useGssapi,
        Optional.of(decompress.orElse(fallback)),
        httpAgent,
        ciphers,
        unredirectedHeaders);
  }

  public boolean decompresses() {
    return decompress.orElse(true);
  }

  Optional<String> cipherList() {
    return ciphers.isEmpty() ? Optional.empty() : Optional.of(String.join(":", ciphers));
  }
}
