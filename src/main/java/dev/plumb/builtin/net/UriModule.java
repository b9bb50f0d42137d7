package dev.plumb.builtin.net;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.FileOptions;
import dev.plumb.host.files.LabelledModule;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.host.net.HttpOptions;
import dev.plumb.json.JsonReader;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.ArgContext;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.AsksServers;
import dev.plumb.module.internal.ChangesNothing;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.FileSource;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends an HTTP request from the host. A GET only reads, so it is sent as a probe, in a check too.
 * Other requests are steps; a check reports their result as unknown.
 */
public final class UriModule
    implements TaskModule<UriModule.Spec, UriState>, ChangesFiles<UriModule.Spec> {

  record Spec(
      @Arg(doc = "The URL.", example = "http://127.0.0.1:2379/health") String url,
      @Arg(
              doc = "The method. GET and HEAD only read, so a check sends them too.",
              example = "PUT",
              defaultValue = "GET")
          Method method,
      @Arg(
              doc = "The accepted response statuses; -1 stands for no response.",
              example = "[200, 404]",
              defaultValue = "200")
          List<Integer> statusCode,
      @Arg(
              doc =
                  "The body: a string, with body_format json any value, or with form-urlencoded a"
                      + " mapping or a list of pairs. A list as a value repeats its key. With form-multipart a mapping of strings, or of mappings with filename, content and mime_type.",
              example = "{target: \"http://192.0.2.7:8888\"}")
          Optional<ArgContext.WithFiles> body,
      @Arg(doc = "The encoding of the body.", example = "json", defaultValue = "raw")
          Format bodyFormat,
      @Arg(doc = "The request headers.", example = "{Accept: application/json}")
          Map<String, String> headers,
      @Arg(doc = "Whether the result contains the response body as content.") boolean returnContent,
      @Arg(doc = "The timeout in seconds.", example = "5", defaultValue = "30") Duration timeout,
      @Arg(doc = "Whether to verify the certificate of the server.", defaultValue = "true")
          boolean validateCerts,
      @Arg(
              doc = "A file on the host with the trusted CA certificates.",
              example = "/etc/etcd/ca.pem")
          Optional<RemotePath> caPath,
      @Arg(doc = "A file on the host with the client certificate.", example = "/etc/etcd/me.pem")
          Optional<RemotePath> clientCert,
      @Arg(
              doc = "A file on the host with the key of the client certificate.",
              example = "/etc/etcd/me.key")
          Optional<RemotePath> clientKey,
      @Arg(doc = "A Unix domain socket on the host to connect to.", example = "/run/docker.sock")
          Optional<RemotePath> unixSocket,
      @Arg(doc = "The user for basic authentication.", example = "admin", aliases = "user")
          Optional<String> urlUsername,
      @Arg(
              doc = "The password for basic authentication.",
              example = "${api_password}",
              aliases = "password")
          Optional<Secret> urlPassword,
      @Arg(
              doc =
                  "Whether the first request contains the login. false is the same as negotiate_auth.",
              example = "true",
              defaultValue = "true")
          boolean forceBasicAuth,
      @Arg(
              doc = "The redirects to follow: all, none, or safe for redirects of GET and HEAD.",
              example = "none",
              defaultValue = "safe")
          Redirects followRedirects,
      @Arg(
              doc =
                  "A file to send as the body: next to the playbook, or with remote_src on the host.",
              example = "release.tar.gz",
              from = Arg.Source.FILE,
              onHostWhen = "remote_src")
          Optional<FileSource> src,
      @Arg(doc = "Whether src and the files of a form are paths on the host.") boolean remoteSrc,
      @Arg(
              doc = "A file or a directory on the host to store the response in.",
              example = "/tmp/status.json")
          Optional<RemotePath> dest,
      @Arg(
              doc = "A path on the host. Nothing is sent if it exists.",
              example = "/var/lib/app/registered")
          Optional<RemotePath> creates,
      @Arg(
              doc = "A path on the host. The request is sent only if it exists.",
              example = "/var/lib/app/token")
          Optional<RemotePath> removes,
      @Arg(doc = "Whether to ask caches on the way for a new response.") boolean force,
      @Arg(doc = "Whether to write into a dest that is a mount point.") boolean unsafeWrites,
      @Arg(
              doc =
                  "Whether the server chooses the method of the login, which can also be Digest. By default, the first request contains the user.")
          boolean negotiateAuth,
      HttpOptions http,
      Permissions access,
      FileLabels labels,
      Language language)
      implements ChangesNothing.ByArguments, LabelledModule.Labelled, AsksServers {

    @Override
    public List<String> servers() {
      return unixSocket.isPresent() ? List.of() : AsksServers.inUrls(url);
    }

    boolean negotiatesLogin() {
      return urlUsername.isPresent() && (negotiateAuth || !forceBasicAuth);
    }

    record Method(String method) {

      public static Method of(String text) {
        if (!text.matches("[A-Za-z]+")) {
          throw new IllegalArgumentException(
              "must be a word such as GET or POST, but was \"" + text + "\"");
        }
        return new Method(text.toUpperCase(Locale.ROOT));
      }

      /** Whether it only reads, so that it may be sent early and in a check. */
      boolean isSafe() {
        return method.equals("GET") || method.equals("HEAD");
      }

      @Override
      public String toString() {
        return method;
      }
    }

    enum Format {
      RAW,
      JSON,
      FORM_URLENCODED,
      FORM_MULTIPART
    }

    enum Redirects {
      SAFE,
      ALL,
      NONE,
      URLLIB2,
      YES,
      TRUE,
      NO,
      FALSE;

      boolean follow(Method method) {
        return switch (this) {
          case ALL, YES, TRUE -> true;
          case SAFE -> method.isSafe();
          case URLLIB2 -> method.isSafe() || method.method().equals("POST");
          case NONE, NO, FALSE -> false;
        };
      }
    }

    Spec {
      http.checkRedirects(followRedirects.follow(method) ? headers : Map.of());
      urlUsername = urlUsername.filter(name -> !name.isEmpty());
      if (src.isPresent()
          && (body.isPresent()
              || !(src.get() instanceof FileSource.Upload
                  || src.get() instanceof FileSource.OnHost))) {
        throw new IllegalArgumentException("must have either a \"body\" or a file as \"src\"");
      }
      if (bodyFormat == Format.FORM_MULTIPART
          && !(body.map(ArgContext.WithFiles::value).orElse(null) instanceof Value.Entries)) {
        throw new IllegalArgumentException(
            "must have a mapping as \"body\" when \"body_format\" is form-multipart");
      }
      if (!url.matches("(?i)https?://[^\\s]+")) {
        throw new IllegalArgumentException(
            "must have a \"url\" that begins with http:// or https:// and has no spaces");
      }
      if (body.isPresent()
          && bodyFormat == Format.FORM_URLENCODED
          && !isFormable(body.get().value())) {
        throw new IllegalArgumentException(
            "must have a mapping, a list of pairs or a string as \"body\" when \"body_format\" is"
                + " form-urlencoded");
      }
    }

    private static boolean isFormable(Value body) {
      return body instanceof Value.Entries
          || body instanceof Value.Text
          || (body instanceof Value.Items pairs
              && pairs.list().stream()
                  .allMatch(pair -> pair instanceof Value.Items two && two.list().size() == 2));
    }

    /** Whether a probe sends the request: it only reads, and no guard or file is involved. */
    @Override
    public boolean changesNothing() {
      return method.isSafe() && isQuestion();
    }

    boolean isQuestion() {
      return dest.isEmpty()
          && creates.isEmpty()
          && removes.isEmpty()
          && src.isEmpty()
          && bodyFormat != Format.FORM_MULTIPART;
    }

    FileOptions options(RemotePath path) {
      return new FileOptions(
          path, access, new WriteOptions(false, unsafeWrites), Optional.empty(), false, true);
    }

    boolean accepts(int status) {
      return statusCode.contains(status);
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "uri",
        Spec.class,
        "Sends an HTTP request from the host and checks the status of the response.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            PathUse.Access.READS,
            Stream.of(spec.caPath(), spec.clientCert(), spec.clientKey()).flatMap(Optional::stream))
        .with(
            PathUse.Access.NEEDS,
            Stream.of(spec.unixSocket(), spec.creates(), spec.removes()).flatMap(Optional::stream))
        .with(
            PathUse.Access.READS,
            spec.src().stream()
                .flatMap(src ->
                    src instanceof FileSource.OnHost file
                        ? Stream.of(file.path())
                        : Stream.empty()))
        .with(PathUse.Access.AFFECTS, spec.dest().stream())
        .with(spec.dest().isPresent() ? Footprint.Reach.OTHER_FILES : Footprint.Reach.NAMED_FILES);
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return spec
        .dest()
        .map(path -> spec.options(path).target(Optional.of(CurlCommand.fileName(spec))))
        .stream()
        .toList();
  }

  @Override
  public Probe<UriState> probe(Spec spec) {
    return spec.method().isSafe() ? probePromisedReadOnly(spec) : probeGuards(spec);
  }

  @Override
  public Probe<UriState> probePromisedReadOnly(Spec spec) {
    return spec.isQuestion()
        ? Probe.of(
            CurlCommand.question(spec).unshared(),
            answer -> UriState.parse(answer, spec.http().decompresses()))
        : probeGuards(spec);
  }

  private static Probe<UriState> probeGuards(Spec spec) {
    return Probe.combine(
        spec.creates().map(FileEntry::exists).orElse(Probe.constant(false)),
        spec.removes().map(FileEntry::exists).orElse(Probe.constant(true)),
        (created, remains) ->
            created
                ? new UriState.NotDue("'%s' exists".formatted(spec.creates().orElseThrow()))
                : remains
                    ? new UriState.NotSent()
                    : new UriState.NotDue(
                        "'%s' does not exist".formatted(spec.removes().orElseThrow())));
  }

  @Override
  public Plan<UriState> plan(Spec spec, UriState state) {
    return switch (state) {
      case UriState.NotDue _ -> Plan.inSync();
      case UriState.NotSent _ ->
          new Plan.Action<>(
              List.of(
                  Change.of(
                      "request",
                      "not sent",
                      spec.method() + " " + spec.url(),
                      CurlCommand.step(spec))),
              spec.creates().isPresent() || spec.removes().isPresent()
                  ? Plan.CheckVerdict.DUE
                  : Plan.CheckVerdict.UNKNOWN);
      case UriState.Response answer ->
          spec.accepts(answer.status()) ? Plan.inSync() : Plan.blocked(unexpected(spec, answer));
      case UriState.NoResponse _ when spec.accepts(-1) -> Plan.inSync();
      case UriState.NoResponse none ->
          Plan.blocked(
              "No response", "There is no response from " + spec.url() + ":\n    " + none.why());
      case UriState.NoCurl _ ->
          Plan.blocked(
              "curl is missing",
              "The host has no curl, which sends the request. Install the package curl in an"
                  + " earlier task.");
    };
  }

  private static Diagnostic unexpected(Spec spec, UriState.Response answer) {
    String body = answer.body().strip();
    return Diagnostic.error(
        "Unexpected response",
        answer.url()
            + " responded with status "
            + answer.status()
            + "; accepted: "
            + spec.statusCode()
            + "."
            + (body.isEmpty() ? "" : "\n    " + body.lines().limit(5).toList().getFirst()));
  }

  @Override
  public Map<String, Value> result(Spec spec, UriState state, List<Exec> ran) {
    UriState last = state;
    if (!ran.isEmpty()
        && ran.stream()
                .filter(step -> step instanceof Exec.Exited exited && !exited.out().isEmpty())
                .findFirst()
                .orElse(ran.getLast())
            instanceof Exec.Exited ended
        && UriState.parse(ended, spec.http().decompresses())
            instanceof Reading.Observed<UriState> sent) {
      last = sent.state();
    }
    Map<String, Value> result = new LinkedHashMap<>();
    result.put("url", Value.text(spec.url()));
    result.put("elapsed", Value.number(0)); // the engine measures it
    if (AnsibleRule.REQUEST_IS_NO_CHANGE.appliesTo(spec.language()) && spec.dest().isEmpty()) {
      result.put("changed", Value.bool(false));
    }
    switch (last) {
      case UriState.Response answer -> add(result, spec, answer);
      case UriState.NoResponse none -> {
        result.put("status", Value.number(-1));
        result.put("msg", Value.text(none.why()));
      }
      case UriState.NoCurl _ -> {
        result.put("status", Value.number(-1));
        result.put("msg", Value.text("curl is missing"));
      }
      case UriState.NotDue(String why) -> result.put("stdout", Value.text("skipped, since " + why));
      case UriState.NotSent _ -> {}
    }
    return result;
  }

  private static void add(Map<String, Value> result, Spec spec, UriState.Response answer) {
    answer
        .headers()
        .forEach((name, value) -> result.put(name.replace('-', '_'), Value.text(value)));
    result.put("url", Value.text(answer.url()));
    // curl adds the slash of an empty path.
    String requested = spec.url().replaceFirst("^([^:]+://[^/]+)$", "$1/");
    result.put("redirected", Value.bool(!List.of(requested, spec.url()).contains(answer.url())));
    result.put("status", Value.number(answer.status()));
    Map<String, Value> cookies = new LinkedHashMap<>();
    answer.cookies().forEach((name, value) -> cookies.put(name, Value.text(value)));
    result.put("cookies", Value.map(cookies));
    result.put(
        "cookies_string",
        Value.text(
            answer.cookies().entrySet().stream()
                .map(Object::toString)
                .collect(Collectors.joining("; "))));
    result.computeIfPresent(
        "location", (_, location) -> Value.text(resolve(answer.url(), location.toString())));
    if (spec.dest().isPresent()) {
      result.put(
          "path",
          Objects.requireNonNullElse(
              result.remove("plumb_path"), Value.text(spec.dest().get().value())));
    }
    result.put(
        "msg",
        Value.text(
            spec.accepts(answer.status())
                ? "OK (" + answer.body().length() + " bytes)"
                : "Status code was "
                    + answer.status()
                    + " and not "
                    + spec.statusCode()
                    + ": "
                    + spec.url()));
    if (spec.returnContent()) {
      result.put("content", Value.text(answer.body()));
    }
    if (answer.headers().getOrDefault("content-type", "").matches("(?i).*(json|javascript).*")) {
      JsonReader.read(answer.body()).ifPresent(json -> result.put("json", json));
    }
  }

  private static String resolve(String base, String location) {
    // URI.resolve follows RFC 2396, which drops the last segment of the path here.
    if (location.startsWith("?")) {
      return base.replaceFirst("[?#].*", "") + location;
    }
    try {
      return URI.create(base).resolve(location).toString();
    } catch (IllegalArgumentException _) {
      return location;
    }
  }
}
