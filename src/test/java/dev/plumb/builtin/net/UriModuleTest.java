package dev.plumb.builtin.net;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.plumb.Needs;
import dev.plumb.change.Plan.CheckVerdict;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import dev.plumb.module.TestValues;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Value;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UriModuleTest {

  private static final String HEADERS =
      "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nX-Etcd-Index: 7\r\n\r\n";
  private static final String BODY = "{\"health\":\"true\"}\n";

  private final ModuleHarness<UriModule.Spec, UriState> uri = ModuleHarness.of(new UriModule());

  private static Command step(UriModule.Spec spec) {
    return ((Step.Run) CurlCommand.step(spec)).command();
  }

  private static UriState answer(int status) {
    return new UriState.Response(
        status, "http://h/health", Map.of("content-type", "application/json"), BODY);
  }

  private static Exec.Exited printed(int status, String headers, String body, int code) {
    return Exec.Exited.of(
        status, headers + body + "\n" + code + " " + headers.length() + " http://h/health", "");
  }

  @Test
  void passesTheUrlInNoArgument() {
    UriModule.Spec spec = uri.read("url: 'http://me:secret@h/secret?t=secret'");
    for (Command command : List.of(CurlCommand.question(spec), step(spec))) {
      assertThat(command.words()).noneMatch(word -> word.contains("secret"));
    }
  }

  @Nested
  class Planning {

    @Test
    void isInSyncWithExpectedStatus() {
      uri.plan("url: http://h/health", answer(200)).isInSync();
      uri.plan("{url: http://h/health, status_code: [200, 404]}", answer(404)).isInSync();
    }

    @Test
    void isBlockedByUnexpectedStatus() {
      uri.plan("url: http://h/health", answer(503))
          .isBlocked("Unexpected response")
          .fixableByEarlierTask()
          .withDetail(
              """
              http://h/health responded with status 503; accepted: [200].
                  {"health":"true"}\
              """);
    }

    @Test
    void isBlockedWithoutResponse() {
      uri.plan("url: http://h/health", new UriState.NoResponse("curl: (7) refused"))
          .isBlocked("No response")
          .fixableByEarlierTask();
      uri.plan("url: http://h/health", new UriState.NoCurl())
          .isBlocked("curl is missing")
          .fixableByEarlierTask();
    }

    @Test
    void acceptsNoResponseAsStatusMinusOne() {
      uri.plan(
              "{url: http://h/health, status_code: [200, -1]}",
              new UriState.NoResponse("curl: (7) refused"))
          .isInSync();
    }

    @Test
    void takesSeveralStatusesFromOneText() {
      uri.plan("{url: http://h/health, status_code: '200, 404'}", answer(404)).isInSync();
    }

    @Test
    void sendsUnsafeRequestsAsAction() {
      var spec = uri.read("{url: http://h/x, method: PUT, body: {a: 1}, body_format: json}");

      assertThat(new UriModule().probe(spec).questions()).isEmpty();
      assertThat(uri.plan(spec, new UriState.NotSent()).plan())
          .isInstanceOfSatisfying(
              dev.plumb.change.Plan.Action.class,
              action -> assertThat(action.checkVerdict()).isEqualTo(CheckVerdict.UNKNOWN));
      assertThat(step(spec).input().utf8())
          .contains(
              "url = \"http://h/x\"\n",
              "request = \"PUT\"\n",
              "header = \"Content-Type: application/json\"\n",
              "data-raw = \"{\\\"a\\\":1}\"\n");
    }
  }

  @Nested
  class Probing {

    private UriState read(Exec.Exited ended) {
      return UriState.parse(ended) instanceof Reading.Observed<UriState>(UriState state)
          ? state
          : new UriState.NoResponse("unreadable");
    }

    @Test
    void separatesHeadersFromBody() {
      assertThat(read(printed(0, HEADERS, BODY, 200)))
          .isEqualTo(
              new UriState.Response(
                  200,
                  "http://h/health",
                  Map.of("content-type", "application/json", "x-etcd-index", "7"),
                  BODY));
    }

    @Test
    void keepsHeadersOfLastResponseOnly() {
      String redirect = "HTTP/1.1 302 Found\r\nLocation: /health\r\n\r\n";

      assertThat(read(printed(0, redirect + HEADERS, "", 200)))
          .isInstanceOfSatisfying(
              UriState.Response.class,
              answer -> assertThat(answer.headers()).doesNotContainKey("location"));
    }

    @Test
    void reportsWhyThereIsNoResponse() {
      assertThat(
              read(
                  Exec.Exited.of(
                      7,
                      "\n000 0 http://h/health",
                      "curl: (7) Failed to connect to h port 80: Connection refused\n")))
          .isEqualTo(
              new UriState.NoResponse(
                  "curl: (7) Failed to connect to h port 80: Connection refused"));
      assertThat(read(Exec.Exited.of(127, "", "sh: curl: not found")))
          .isEqualTo(new UriState.NoCurl());
    }

    @Test
    void keepsSecretsOffTheCommandLine() {
      Command question =
          CurlCommand.question(
              uri.read(
                  "{url: http://h/x, url_username: me, url_password: 'hid\"den',"
                      + " headers: {Authorization: token abc}}"));

      assertThat(question.toString()).doesNotContain("hid").doesNotContain("abc");
      assertThat(question.input().utf8())
          .contains("user = \"me:hid\\\"den\"\n", "header = \"Authorization: token abc\"\n");
    }

    @Test
    void probesReadOnly() {
      ModuleHarness.assertReadOnly(new UriModule().probe(uri.read("url: http://h/x")));
      ModuleHarness.assertReadOnly(
          new UriModule().probe(uri.read("{url: http://h/x, method: HEAD}")));
    }

    /** curl refuses the option {@code head} together with data. */
    @ParameterizedTest
    @ValueSource(strings = {"body: a=b", "body: {a: b}, body_format: form-multipart"})
    void sendsHeadWithoutABody(String body) {
      assertThat(
              CurlCommand.question(uri.read("{url: http://h/x, method: HEAD, " + body + "}"))
                  .input()
                  .utf8())
          .contains("\nhead\n")
          .doesNotContain("data-raw", "form");
    }

    @Test
    void encodesForms() {
      assertThat(
              CurlCommand.question(
                      uri.read(
                          "{url: http://h/x, body: {a b: c&d, e: ü}, body_format:"
                              + " form-urlencoded}"))
                  .input()
                  .utf8())
          .contains("data-raw = \"a%20b=c%26d&e=%C3%BC\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{a: [1, 2], b: 3}", "[[a, 1], [a, 2], [b, 3]]"})
    void repeatsKeysOfForms(String body) {
      assertThat(
              CurlCommand.question(
                      uri.read(
                          "{url: http://h/x, body: %s, body_format: form-urlencoded}"
                              .formatted(body)))
                  .input()
                  .utf8())
          .contains("data-raw = \"a=1&a=2&b=3\"");
    }

    @Test
    void sendsATextAsAForm() {
      assertThat(CurlCommand.question(uri.read("{url: http://h/x, body: a=b}")).input().utf8())
          .contains("header = \"Content-Type: application/x-www-form-urlencoded\"");
    }

    @Test
    void decodesTheCharsetOfTheResponse() {
      String headers = "HTTP/1.1 200 OK\r\nContent-Type: text/plain; charset=ISO-8859-1\r\n\r\n";
      byte[] out =
          (headers + "caf\u00e9\n200 " + headers.length() + " http://h/x")
              .getBytes(StandardCharsets.ISO_8859_1);

      assertThat(read(new Exec.Exited(0, Bytes.of(out), Bytes.EMPTY)))
          .isInstanceOfSatisfying(
              UriState.Response.class, answer -> assertThat(answer.body()).isEqualTo("caf\u00e9"));
    }

    @Test
    void followsARedirectOfAPostAsABrowserDoes() throws IOException {
      Needs.programs("curl");
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.createContext(
          "/login",
          exchange -> {
            exchange.getResponseHeaders().set("Set-Cookie", "by=" + exchange.getRequestMethod());
            exchange.getResponseHeaders().set("Location", "/home");
            exchange.sendResponseHeaders(302, -1);
          });
      server.createContext(
          "/home",
          exchange -> {
            exchange.getResponseHeaders().set("Content-Encoding", "gzip");
            exchange.sendResponseHeaders(200, 0);
            String cookie = exchange.getRequestHeaders().getFirst("Cookie");
            try (var body = new GZIPOutputStream(exchange.getResponseBody())) {
              body.write(
                  (exchange.getRequestMethod() + " " + cookie).getBytes(StandardCharsets.UTF_8));
            }
          });
      server.start();
      String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/login";
      Command step =
          step(
              uri.read(
                  "{url: '"
                      + url
                      + "', method: POST, follow_redirects: all, headers: {Accept-Encoding: gzip}}"));

      Exec ended = LocalModuleRunner.run(step);
      server.stop(0);

      assertThat(((Exec.Exited) ended).out()).contains("\r\n\r\nGET by=POST");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void showsWholeLinesOfAnUnexpectedResponse(boolean isLong) throws IOException {
      Needs.programs("curl");
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.createContext(
          "/",
          exchange -> {
            exchange.sendResponseHeaders(500, 0);
            String body = "no such target" + (isLong ? "\n" + "secret".repeat(400) : "");
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            exchange.close();
          });
      server.start();
      String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/x";
      Command step = step(uri.read("{url: '" + url + "', method: POST}"));

      Exec ended = LocalModuleRunner.run(step);
      server.stop(0);

      assertThat(step).hasToString("POST " + url);
      assertThat(((Exec.Exited) ended).status()).isEqualTo(22);
      assertThat(((Exec.Exited) ended).err())
          .isEqualTo(
              "The response has status 500; accepted: 200.\nno such target\n"
                  + (isLong ? "The rest of the response is too long to show.\n" : ""));
    }
  }

  @Nested
  class Results {

    @Test
    void containResponse() {
      assertThat(
              new UriModule()
                  .result(
                      uri.read("{url: http://h/health, return_content: true}"),
                      answer(200),
                      List.of()))
          .containsEntry("status", Value.number(200))
          .containsEntry("content", Value.text(BODY))
          .containsEntry("json", TestValues.yaml("{health: 'true'}"));
    }

    @ParameterizedTest
    @CsvSource({
      "http://h, http://h/, false",
      "http://h/a, http://h/a, false",
      "http://h/a, http://h/a/, true",
      "http://h/a, http://h/, true",
    })
    void containWhetherItWasRedirected(String url, String answered, boolean redirected) {
      assertThat(
              new UriModule()
                  .result(
                      uri.read("{url: '%s'}".formatted(url)),
                      new UriState.Response(200, answered, Map.of(), ""),
                      List.of()))
          .containsEntry("redirected", Value.bool(redirected));
    }

    @ParameterizedTest
    @CsvSource({"?x=/1, http://h/a/b?x=/1", "c?x=1, http://h/a/c?x=1", "//i/, http://i/"})
    void containAnAbsoluteLocation(String location, String absolute) {
      UriState answer =
          new UriState.Response(302, "http://h/a/b?y", Map.of("location", location), "");

      assertThat(new UriModule().result(uri.read("{url: http://h/a/b}"), answer, List.of()))
          .containsEntry("location", Value.text(absolute));
    }

    @Test
    void containResponseOfStep() {
      assertThat(
              new UriModule()
                  .result(
                      uri.read("{url: http://h/health, method: POST}"),
                      new UriState.NotSent(),
                      List.of(printed(22, HEADERS, BODY, 500))))
          .containsEntry("status", Value.number(500));
    }

    @Test
    void containStatusWithoutResponse() {
      assertThat(
              new UriModule()
                  .result(
                      uri.read("url: http://h/health"), new UriState.NoResponse("no"), List.of()))
          .containsEntry("status", Value.number(-1));
    }
  }

  @Test
  void requiresUrl() {
    uri.rejects(
        "url: ftp://h/x",
        "Invalid arguments: The module uri must have a \"url\" that begins with http:// or"
            + " https:// and has no spaces.");
  }
}
