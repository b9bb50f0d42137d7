package dev.plumb.host.net;

import dev.plumb.remote.Command;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A download by a script that includes {@code host/net/download.sh}.
 *
 * @param timeout how long connecting may take, and how long nothing may arrive
 */
public record HostDownload(
    String url,
    Duration timeout,
    boolean validateCerts,
    Map<String, String> headers,
    Optional<String> user,
    Optional<Secret> password,
    Optional<RemotePath> clientCert,
    Optional<RemotePath> clientKey,
    HttpOptions http) {

  /** Returns a download without a login. */
  public static HostDownload of(String url, boolean validateCerts) {
    return new HostDownload(
        url,
        Duration.ofSeconds(10),
        validateCerts,
        Map.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        HttpOptions.NONE);
  }

  /** Returns the download of another URL. Only the same server gets the headers and the login. */
  public HostDownload of(String other) {
    boolean same = origin(other).equals(origin(url));
    return new HostDownload(
        other,
        timeout,
        validateCerts,
        same ? headers : Map.of(),
        user.filter(_ -> same),
        password,
        clientCert,
        clientKey,
        http);
  }

  /** Returns the name of a download in a directory, unless the server gives one. */
  public static String fileName(String url) {
    String path = url.replaceFirst("[?#].*$", "").replaceFirst("^[^:]+://[^/]*", "");
    String name = path.substring(path.lastIndexOf('/') + 1);
    return name.isEmpty() || name.equals(".") || name.equals("..") ? "index.html" : name;
  }

  private static String origin(String url) {
    return url.replaceFirst("(//[^/?#]*).*", "$1");
  }

  /** Returns the URL without a login and without its query, which may contain a token. */
  public String withoutSecrets() {
    return url.replaceFirst("[?#].*$", "").replaceFirst("//[^/]*@", "//");
  }

  /**
   * Returns the script's command with the settings. They go by standard input, as they may be
   * secret.
   */
  public Command applyTo(Command script) {
    return applyTo(script, false);
  }

  /** As {@link #applyTo(Command)}; the login can wait until the server asks for it. */
  public Command applyTo(Command script, boolean awaitsChallenge) {
    String settings =
        Stream.of(
                curl().lines().map(line -> "curl " + line),
                wget().stream().map(line -> "wget " + line),
                Stream.of("curl anyauth", "wget auth_no_challenge=off")
                    .filter(_ -> awaitsChallenge && user.isPresent()),
                Stream.of("url " + url))
            .flatMap(lines -> lines)
            .collect(Collectors.joining("\n", "", "\n"));
    return script
        .withInput(Bytes.utf8(settings))
        .withEnvironment(
            Map.of(
                "PLUMB_URL",
                withoutSecrets(),
                "PLUMB_DECOMPRESS",
                http.decompresses() ? "yes" : ""));
  }

  private String seconds() {
    return Long.toString(Math.max(1, timeout.toSeconds()));
  }

  private String curl() {
    return new CurlConfig()
        .option("url", url)
        .option("connect-timeout", seconds())
        .option("speed-limit", "1")
        .option("speed-time", seconds())
        // Any file of cookies makes curl keep those of a redirect.
        .option("cookie", "/dev/null")
        .flag("insecure", !validateCerts)
        .option("cert", clientCert)
        .option("key", clientKey)
        .request(headers, user, password, http)
        .toString();
  }

  private List<String> wget() {
    List<String> lines = new ArrayList<>(List.of("timeout=" + seconds()));
    lines.add("check_certificate=" + (validateCerts ? "on" : "off"));
    lines.add("use_proxy=" + (http.useProxy().orElse(true) ? "on" : "off"));
    lines.add("netrc=" + (http.useNetrc().orElse(true) ? "on" : "off"));
    user.ifPresent(name ->
        lines.addAll(
            List.of(
                "user=" + name,
                "password=" + password.map(Secret::reveal).orElse(""),
                "auth_no_challenge=on")));
    headers.forEach((name, value) -> lines.add("header=%s: %s".formatted(name, value)));
    clientCert.ifPresent(file -> lines.add("certificate=" + file));
    clientKey.ifPresent(file -> lines.add("private_key=" + file));
    http.httpAgent().ifPresent(agent -> lines.add("user_agent=" + agent));
    http.cipherList().ifPresent(list -> lines.add("ciphers=" + list));
    return lines.stream().map(line -> line.replace('\n', ' ')).toList();
  }
}
