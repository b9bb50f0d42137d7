package dev.plumb.builtin.file.download;

import dev.plumb.host.files.PlacementScript;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The program that a host can download with. */
enum Downloader {
  CURL(
      """
      curl -K - -fsSL ${PLUMB_INSECURE:+--insecure} --connect-timeout "$PLUMB_TIMEOUT" \
      --speed-limit 1 --speed-time "$PLUMB_TIMEOUT" || failed=$?
      """),
  WGET(
      """
      IFS= read -r url
      temporary || exit
      config=$_tmp/config
      cat >|"$config"
      wget -nv --config="$config" ${PLUMB_INSECURE:+--no-check-certificate} \
      --timeout="$PLUMB_TIMEOUT" --tries=1 -O - -i - <<end || failed=$?
      $url
      end
      """),
  NONE("");

  private static final ShellScript HOOKS = ShellScript.of(Downloader.class, "download-hooks.sh");

  // $1 the URL, $2 and $3 where the file may be; the standard input is curl's configuration
  private static final String DIGEST =
      """
      # digest of what is at
      source=$1
      { [ -f "$2" ] || [ -f "$3" ]; } && command -v curl >/dev/null || exit 0
      failed=0
      {
        %s
      } | sha256sum
      """
          .formatted(CURL.fill);

  private final String fill;

  Downloader(String download) {
    this.fill = download;
  }

  static Probe<Downloader> probe() {
    return Probe.of(
        Command.shell("command -v curl || command -v wget || true"),
        answer -> {
          if (!answer.succeeded()) {
            return Reading.unreadable("Searching for a downloader failed: " + answer.err().strip());
          }
          String path = answer.out().strip();
          return Reading.of(path.endsWith("curl") ? CURL : path.endsWith("wget") ? WGET : NONE);
        });
  }

  /** Downloads the file to compare its digest; nothing if there is no file or no response. */
  static Probe<Optional<String>> probeDigest(GetUrlSpec spec, RemotePath path, RemotePath inside) {
    return Probe.of(
        Command.shell(DIGEST, spec.url().text(), path.value(), inside.value())
            .withEnvironment(settings(spec))
            .withInput(Bytes.utf8(curlConfig(spec)))
            .withTimeout(Duration.ofMinutes(30)),
        answer ->
            answer.succeeded()
                ? Reading.of(
                    Optional.of(answer.out().split(" ")[0])
                        .filter(digits -> !digits.isBlank() && answer.err().isBlank()))
                : Reading.unreadable("The download failed: " + answer.err().strip()));
  }

  private static Map<String, String> settings(GetUrlSpec spec) {
    return Map.of(
        "PLUMB_TIMEOUT",
        Long.toString(Math.max(1, spec.timeout().toSeconds())),
        "PLUMB_INSECURE",
        spec.validateCerts() ? "" : "true");
  }

  Command download(GetUrlSpec spec, RemotePath path, Optional<FileMode> mode) {
    Map<String, String> settings = new TreeMap<>(settings(spec));
    settings.put("PLUMB_URL", spec.url().withoutSecrets());
    settings.put("PLUMB_SUM", spec.checksum().map(c -> c.kind().program()).orElse(""));
    settings.put("PLUMB_DIGEST", spec.checksum().map(Checksum::digits).orElse(""));
    // The URL comes by standard input.
    return PlacementScript.withHooks(
            "download", HOOKS.with("  FETCH\n", fill).text(), "to", spec.options(path), mode)
        .withEnvironment(settings)
        .withInput(Bytes.utf8(this == WGET ? wgetConfig(spec) : curlConfig(spec)));
  }

  /** What may be secret goes by standard input: a command line can be seen by anyone. */
  private static String curlConfig(GetUrlSpec spec) {
    StringBuilder config = new StringBuilder(curlLine("url", spec.url().text()));
    spec.urlUsername()
        .ifPresent(user -> config.append(curlLine("user", user + ":" + password(spec))));
    spec.headers().forEach((name, value) -> config.append(curlLine("header", name + ": " + value)));
    return config.toString();
  }

  private static String curlLine(String name, String value) {
    return "%s = \"%s\"\n".formatted(name, value.replace("\\", "\\\\").replace("\"", "\\\""));
  }

  private static String wgetConfig(GetUrlSpec spec) {
    StringBuilder config = new StringBuilder(spec.url().text() + "\n");
    spec.urlUsername()
        .ifPresent(
            user ->
                config.append(
                    "user=%s\npassword=%s\nauth_no_challenge=on\n"
                        .formatted(user, password(spec))));
    spec.headers()
        .forEach((name, value) -> config.append("header=%s: %s\n".formatted(name, value)));
    return config.toString();
  }

  private static String password(GetUrlSpec spec) {
    return spec.urlPassword().map(Secret::reveal).orElse("");
  }
}
