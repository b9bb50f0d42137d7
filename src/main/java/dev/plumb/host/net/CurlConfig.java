package dev.plumb.host.net;

import dev.plumb.value.Secret;
import java.util.Map;
import java.util.Optional;

/** A configuration file of curl. It keeps URLs, headers and passwords off the command line. */
public final class CurlConfig {

  private final StringBuilder text = new StringBuilder();

  /** Adds an option without a value, by its long name. */
  public CurlConfig flag(String name, boolean isSet) {
    if (isSet) {
      text.append(name).append('\n');
    }
    return this;
  }

  public CurlConfig option(String name, String value) {
    String escaped =
        value
            .replace("\\", "\\\\")
            .replace("\"", "\\\"")
            .replace("\n", "\\n")
            .replace("\r", "\\r")
            .replace("\t", "\\t");
    text.append(name).append(" = \"").append(escaped).append("\"\n");
    return this;
  }

  public CurlConfig option(String name, Optional<?> value) {
    value.ifPresent(present -> option(name, present.toString()));
    return this;
  }

  /** Adds the headers and the login of a request, and the options that all modules share. */
  public CurlConfig request(
      Map<String, String> headers,
      Optional<String> user,
      Optional<Secret> password,
      HttpOptions http) {
    // With a colon, curl would leave out a header without a value.
    headers.forEach(
        (name, value) -> option("header", value.isEmpty() ? name + ";" : name + ": " + value));
    boolean authorizes =
        user.isPresent() || headers.keySet().stream().anyMatch("authorization"::equalsIgnoreCase);
    return option(
            "user",
            user.map(name -> name + ":" + password.map(Secret::reveal).orElse(""))
                .or(() -> Optional.of(":").filter(_ -> http.useGssapi())))
        .flag("negotiate", http.useGssapi())
        .flag("netrc-optional", http.useNetrc().orElse(false) && !authorizes)
        .option("noproxy", Optional.of("*").filter(_ -> !http.useProxy().orElse(true)))
        .option("user-agent", http.httpAgent())
        .option("ciphers", http.cipherList());
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
