package dev.plumb.builtin.net;

import dev.plumb.builtin.net.UriModule.Spec.Format;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.PlacementScript;
import dev.plumb.host.net.CurlConfig;
import dev.plumb.host.net.HostDownload;
import dev.plumb.json.JsonWriter;
import dev.plumb.module.ArgContext;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.FileSource;
import dev.plumb.value.FileTree;
import dev.plumb.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A request as a command. URL, headers, body and password go by curl's standard input as a
 * configuration, so that no list of processes shows them.
 */
final class CurlCommand {

  private static final ShellScript REQUEST = ShellScript.of(CurlCommand.class, "uri-request.sh");
  private static final ShellScript STORE = ShellScript.of(CurlCommand.class, "uri-store-hooks.sh");
  private static final ShellScript QUESTION = ShellScript.of(CurlCommand.class, "uri-question.sh");

  private static final FileMode PRIVATE = new FileMode(0600);

  private final UriModule.Spec spec;
  private final CurlConfig config = new CurlConfig();

  /** The files of the control machine that the configuration names. */
  private final List<FileTree.Entry> files = new ArrayList<>();

  private CurlCommand(UriModule.Spec spec) {
    this.spec = spec;
    addConnection();
    // curl refuses a body for HEAD, where it has no meaning.
    if (!isHead(spec)) {
      addBody();
    }
  }

  /** Exits with status 0 for every response. */
  static Command question(UriModule.Spec spec) {
    // With "head", curl prints the headers anyway.
    CurlConfig config =
        new CurlCommand(spec)
            .config
            .option("write-out", UriState.TRAILER)
            .option("dump-header", Optional.of("-").filter(_ -> !isHead(spec)));
    return named(QUESTION, spec)
        .withInput(Bytes.utf8(config.toString()))
        .withTimeout(spec.timeout().plusSeconds(5));
  }

  /** Succeeds only for a response with an accepted status. */
  static Step step(UriModule.Spec spec) {
    CurlCommand request = new CurlCommand(spec);
    Command command =
        spec.dest()
            .map(dest ->
                PlacementScript.withHooks(
                    "store the response",
                    STORE.text(),
                    "in",
                    spec.options(dest),
                    spec.access().modeFor(Permissions.NEW_FILE, false)))
            .orElseGet(() -> named(REQUEST, spec))
            .withEnvironment(
                Map.of(
                    "PLUMB_ACCEPTED",
                        spec.statusCode().stream()
                            .map(String::valueOf)
                            .collect(Collectors.joining(" ")),
                    "PLUMB_ARCHIVE", request.files.isEmpty() ? "" : "yes",
                    "PLUMB_CONTENT", spec.returnContent() ? "yes" : "",
                    "PLUMB_DECOMPRESS", spec.http().decompresses() ? "yes" : "",
                    "PLUMB_NAME", fileName(spec)))
            .withTimeout(spec.isQuestion() ? spec.timeout().plusSeconds(5) : Duration.ofHours(1));
    if (request.files.isEmpty()) {
      return new Step.Run(command.withInput(Bytes.utf8(request.config.toString())));
    }
    request.files.add(
        new FileTree.Entry.File("config", Content.utf8(request.config.toString()), PRIVATE));
    return new Step.Pipe(command, new StreamSource.Archive(new FileTree("request", request.files)));
  }

  /** Returns the name of a response in a directory, unless the server gives one. */
  static String fileName(UriModule.Spec spec) {
    return HostDownload.fileName(spec.url());
  }

  private static Command named(ShellScript script, UriModule.Spec spec) {
    return script.command().withTitle(spec.method() + " " + spec.url());
  }

  private static boolean isHead(UriModule.Spec spec) {
    return spec.method().method().equals("HEAD");
  }

  private boolean hasHeader(String name) {
    return spec.headers().keySet().stream().anyMatch(name::equalsIgnoreCase);
  }

  private void addConnection() {
    String seconds = String.valueOf(Math.max(1, spec.timeout().toSeconds()));
    String method = spec.method().method();
    config
        .option("url", spec.url())
        .flag("globoff", true)
        .flag("silent", true)
        .flag("show-error", true)
        .flag("head", isHead(spec))
        // With "request", curl would repeat a POST without its body where a redirect asks for a
        // GET.
        .option("request", Optional.of(method).filter(_ -> !isHead(spec) && !method.equals("POST")))
        .flag("insecure", !spec.validateCerts())
        .option("cacert", spec.caPath())
        .option("cert", spec.clientCert())
        .option("key", spec.clientKey())
        .option("unix-socket", spec.unixSocket())
        .request(spec.headers(), spec.urlUsername(), spec.urlPassword(), spec.http())
        .flag("anyauth", spec.negotiatesLogin())
        // Only then: curl would fail on encodings that it does not know.
        .flag("compressed", hasHeader("accept-encoding") && spec.http().decompresses())
        // curl would wait for "100 Continue", which small servers do not send.
        .option("header", "Expect:");
    if (spec.force()) {
      config.option("header", "Cache-Control: no-cache");
    }
    if (spec.isQuestion()) {
      config.option("max-time", seconds);
    } else {
      // A file takes as long as it takes.
      config
          .option("connect-timeout", seconds)
          .option("speed-limit", "1")
          .option("speed-time", seconds);
    }
    if (spec.followRedirects().follow(spec.method())) {
      // Any file of cookies makes curl keep those of the redirect.
      config.flag("location", true).option("cookie", "/dev/null");
    }
  }

  private void addBody() {
    if (spec.bodyFormat() == Format.FORM_MULTIPART) {
      ArgContext.WithFiles form = spec.body().orElseThrow();
      ((Value.Entries) form.value()).map().forEach((name, part) -> addPart(name, part, form));
      return;
    }
    if ((spec.body().isPresent() || spec.src().isPresent()) && !hasHeader("content-type")) {
      config.option("header", "Content-Type: " + contentType(spec.bodyFormat()));
    }
    if (spec.src().isPresent()) {
      config.option(
          "data-binary",
          "@"
              + (spec.src().get() instanceof FileSource.Upload file
                  ? send(file.content())
                  : ((FileSource.OnHost) spec.src().get()).path()));
    } else if (spec.body().isPresent()) {
      config.option("data-raw", text(spec.bodyFormat(), spec.body().get().value()));
    } else if (spec.method().method().equals("POST")) {
      config.option("data-raw", "");
    }
  }

  private void addPart(String name, Value part, ArgContext.WithFiles form) {
    if (!(part instanceof Value.Entries details)) {
      config.option("form-string", name + "=" + JsonWriter.text(part));
      return;
    }
    Optional<String> filename = details.get("filename").map(Value::toString);
    String source =
        details
            .get("content")
            .map(content -> send(Content.utf8(JsonWriter.text(content))))
            .or(() -> filename.filter(_ -> spec.remoteSrc()))
            .or(() -> filename.map(form.files()::get).map(this::send))
            .orElseThrow(() ->
                new BadInputException(
                    "File not found",
                    "The part \"%s\" of the form must have a \"content\", or the \"filename\" of a file that exists."
                        .formatted(name)));
    config.option(
        "form",
        name
            + (filename.isPresent() ? "=@" : "=<")
            + quoted(source)
            + details.get("mime_type").map(type -> ";type=" + type).orElse("")
            + filename
                .map(path -> ";filename=" + quoted(path.substring(path.lastIndexOf('/') + 1)))
                .orElse(""));
  }

  private static String quoted(String word) {
    return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Adds content to the archive, and returns its name there. */
  private String send(Content content) {
    String name = "part" + files.size();
    files.add(new FileTree.Entry.File(name, content, PRIVATE));
    return name;
  }

  private static String contentType(Format format) {
    return switch (format) {
      case JSON -> "application/json";
      // Ansible and curl use it for a text, too.
      case RAW, FORM_URLENCODED, FORM_MULTIPART -> "application/x-www-form-urlencoded";
    };
  }

  private static String text(Format format, Value body) {
    return switch (format) {
      // Ansible sends a text unchanged, as it is already JSON.
      case JSON -> body instanceof Value.Text text ? text.text() : JsonWriter.write(body);
      case FORM_URLENCODED ->
          switch (body) {
            case Value.Entries form ->
                form.map().entrySet().stream()
                    .flatMap(field -> fields(field.getKey(), field.getValue()))
                    .collect(Collectors.joining("&"));
            case Value.Items pairs ->
                pairs.list().stream()
                    .map(pair -> ((Value.Items) pair).list())
                    .flatMap(pair -> fields(pair.getFirst().toString(), pair.getLast()))
                    .collect(Collectors.joining("&"));
            default -> body.toString();
          };
      case RAW, FORM_MULTIPART ->
          body instanceof Value.Entries || body instanceof Value.Items
              ? JsonWriter.write(body)
              : body.toString();
    };
  }

  /** Returns the fields of one key; a list repeats it. */
  private static Stream<String> fields(String key, Value value) {
    List<Value> values = value instanceof Value.Items items ? items.list() : List.of(value);
    return values.stream().map(one -> encoded(key) + "=" + encoded(one.toString()));
  }

  /** As a form's text has it: all but letters, digits and four signs as percent and two digits. */
  private static String encoded(String text) {
    StringBuilder encoded = new StringBuilder();
    for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
      char c = (char) (b & 0xff);
      if ((c < 128 && Character.isLetterOrDigit(c)) || "-_.~".indexOf(c) >= 0) {
        encoded.append(c);
      } else {
        encoded.append("%%%02X".formatted(b & 0xff));
      }
    }
    return encoded.toString();
  }
}
