package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.plumb.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A deploy with a command, whose own test fails. */
@Tag("slow")
class SmokeTestUndoTest extends TeamFixture {

  private static final String GREP =
      "{name: smoke, command: grep -q good ~live, changed_when: false}";

  private final HttpServer server;

  /** The server answers with 200 as long as the file of a request contains "good". */
  SmokeTestUndoTest(@TempDir Path top) throws IOException {
    super(top);
    Needs.programs("curl");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        request -> {
          Path file = top.resolve("h" + request.getRequestURI().getPath());
          request.sendResponseHeaders(
              Files.exists(file) && Files.readString(file).contains("good") ? 200 : 502, -1);
          request.close();
        });
    server.start();
    sh("echo good >~mirror");
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void declareDeploy(String tests) {
    at.write(
        "site.yml",
        onHost(
            """
            - hosts: all
              tasks:
                - {name: migrate, shell: 'echo ${v} >~schema'}
                - {name: settings, copy: {dest: ~settings, content: '${v}'}, notify: load}
                - meta: flush_handlers
                - block: [%s]
              handlers:
                - {name: load, shell: 'cp ~settings ~live; echo $(cat ~live) >>~loads', vars: {plumb_kind: repeatable}}
                - {name: late, command: touch ~late}
            """
                .formatted(
                    tests.replace("URL", "http://127.0.0.1:" + server.getAddress().getPort()))));
  }

  private String deploy(int status, String version) {
    return plumb(status, "apply site.yml --safe -e v=" + version);
  }

  private Path live() {
    return top.resolve("h/live");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        GREP,
        "{command: grep -q good ~live}",
        "{command: grep -q good ~live, changed_when: false, check_mode: false}",
        "{command: curl -fs URL/live, changed_when: false}",
        "{uri: {url: 'URL/live'}, register: page, until: page.status == 200, retries: 1, delay: 0}",
        "{uri: {url: 'URL/live'}, when: '!ansible_check_mode'}",
        "{uri: {url: 'URL/live?${v}'}}",
        "{uri: {url: 'URL/${item}'}, loop: [mirror, live]}",
        "{uri: {url: 'URL/live'}, delegate_to: localhost}",
        "{wait_for: {path: ~live, search_regex: good, timeout: 1}}",
        "{command: cat ~live, register: r, changed_when: false}, {assert: {that: r.stdout == 'good'}}",
        "{command: cat ~live, register: r, changed_when: false}, {set_fact: {s: '${r.stdout}'}}, {ansible.builtin.fail: {}, when: s != 'good'}",
        "{shell: 'cat ~live; : >~asked', register: r}, {assert: {that: r.stdout == 'good'}}",
        "{block: [" + GREP + "], rescue: [{debug: {msg: log}}, {fail: {}}]}"
      })
  void undoesEachReleaseThatBreaksATest(String tests) {
    declareDeploy(tests);
    plumb(0, "apply site.yml -e v=good");

    assertThat(deploy(3, "bad")).doesNotContain("still fails", "keeps changes");
    assertThat(live()).hasContent("good");

    deploy(3, "worse");
    assertThat(live()).hasContent("good");
  }

  @Test
  void countsATestThatHasPassedOnlyBeforeTheRun() {
    sh("printf good | tee ~settings >~live");
    declareDeploy("{uri: {url: 'URL/live'}}");

    deploy(3, "bad");

    assertThat(live()).hasContent("good");
  }

  @Test
  void keepsAFirstBringUp() {
    declareDeploy(GREP);

    deploy(3, "bad");
    deploy(3, "worse");

    assertThat(top.resolve("h/loads")).hasContent("bad\nworse");
  }

  @Test
  void keepsTheRunIfOnlyANewItemFails() {
    String test = "{name: smoke, uri: {url: 'URL/${item}'}, loop: [%s]}";
    declareDeploy(test.formatted("live"));
    deploy(0, "good");
    declareDeploy(test.formatted("other, live"));

    deploy(3, "good2");

    assertThat(top.resolve("h/loads")).hasContent("good\ngood2");
  }

  @Test
  void keepsARepairOfWhatTheLastApplyHasBroken() {
    declareDeploy(GREP);
    deploy(0, "good");
    plumb(3, "apply site.yml --no-safe -e v=bad");

    deploy(3, "better");

    assertThat(top.resolve("h/loads")).hasContent("good\nbad\nbetter");
  }

  @Test
  void countsTheTestAgainAfterAnUndoByHand() {
    declareDeploy(GREP);
    deploy(0, "good");
    plumb(3, "apply site.yml -e v=bad");
    plumb(0, "undo last --partial");

    deploy(3, "worse");

    assertThat(live()).hasContent("good");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{uri: {url: 'URL/mirror'}}",
        "{shell: ': http://192.0.2.1/; grep -q good ~mirror', changed_when: false}",
        "{shell: 'grep good ~mirror >~download'}",
        "{command: grep -q good ~mirror, changed_when: false, ignore_errors: true}, {shell: 'grep good ~mirror >~download'}"
      })
  void doesNotTouchAWorkingHostForAThirdParty(String lookUp) {
    declareDeploy(lookUp);
    deploy(0, "good");
    sh("rm ~mirror");

    assertThat(deploy(3, "good2")).contains("keeps changes");

    assertThat(top.resolve("h/loads")).hasContent("good\ngood2");
  }

  @Test
  void putsTheChangesBackIfTheUndoMakesNoDifference() {
    declareDeploy(
        "{copy: {dest: ~other, content: '${v}'}, notify: late}, {name: look up, command: grep -q good ~mirror, changed_when: false}");
    deploy(0, "good");
    sh("rm ~mirror ~late");

    assertThat(deploy(3, "good2")).contains("Test still fails", "keeps changes");
    assertThat(live()).hasContent("good2");
    assertThat(top.resolve("h/other")).hasContent("good2");

    plumb(0, "undo last --partial");
    assertThat(live()).hasContent("good");
  }

  @Test
  void leavesHandlersPendingWhenItPutsTheChangesBack() {
    declareDeploy(
        "{copy: {dest: ~other, content: '${v}'}, notify: late}, {command: grep -q good ~mirror, changed_when: false}");
    deploy(0, "good");
    sh("rm ~mirror ~late");
    deploy(3, "good2");
    sh("echo good >~mirror; test ! -e ~late");

    assertThat(deploy(0, "good2")).doesNotContain("content:");

    assertThat(files()).contains("late");
  }

  @Test
  void staysUndoneIfTheTestExpectsTheNewRelease() {
    declareDeploy(
        "{command: cat ~live, register: r, changed_when: false, failed_when: r.stdout != v || v == 'bad'}");
    deploy(0, "good");

    deploy(3, "bad");

    assertThat(live()).hasContent("good");
  }

  @Test
  void keepsTheReleaseIfItsMigrationHasBrokenTheTest() {
    declareDeploy("{name: smoke, uri: {url: 'URL/schema'}}");
    deploy(0, "good");

    assertThat(deploy(3, "bad")).contains("\"smoke\" still fails on one", "an undo did not help");

    assertThat(live()).hasContent("bad");
  }

  @Test
  void undoesAllHostsForWhichATestHasRunOnce() {
    at.write("hosts", "one\ntwo\n");
    declare(
        "command: touch ~built",
        "copy: {dest: '~${inventory_hostname}', content: '${v}'}",
        "{command: grep -q good ~two, changed_when: false, run_once: true}");
    deploy(0, "good");

    deploy(3, "bad");

    assertThat(top.resolve("h/one")).hasContent("good");
    assertThat(top.resolve("h/two")).hasContent("good");
  }

  @Test
  void putsTheChangesBackIfTheFormerReleaseDoesNotStartAfterTheMigration() {
    declareDeploy("{command: grep -q good ~mirror, changed_when: false}");
    sh("sed -i 's,cp ~settings,rm -f ~live; grep -qxf ~settings ~schema || exit; &,' site.yml");
    deploy(0, "good");
    sh("rm ~mirror");

    assertThat(deploy(3, "good2")).contains("keeps changes");

    assertThat(live()).hasContent("good2");
  }

  @Test
  void recordsNothingAgainForAHostInSync() {
    apply("a", "{command: test -e ~a, changed_when: false}");
    String count =
        "grep -c \"^[0-9a-f]* run .*$(git rev-parse --short HEAD)\" " + STATE + "/managed";
    sh(count + " >~count");

    plumb(0, "apply site.yml");

    sh(count + " | cmp - ~count");
  }

  @ParameterizedTest
  @ValueSource(strings = {"grep -q good ~mirror # ${v}", "curl -fs URL/mirror"})
  void putsTheChangesBackForALookUpIfTheHostHasAnswered(String lookUp) {
    declareDeploy(GREP + ", {shell: '" + lookUp + "', changed_when: false}");
    deploy(0, "good");
    sh("rm ~mirror");

    deploy(3, "good2");

    assertThat(live()).hasContent("good2");
  }

  @Test
  void prefersABrokenPageToAServiceThatDoesNotStart() {
    declareDeploy("{uri: {url: 'URL/live'}}");
    sh("sed -i 's,cp ~settings,rm -f ~live; grep -qxf ~settings ~schema || exit; &,' site.yml");
    deploy(0, "good");

    assertThat(deploy(3, "bad")).contains("keeps changes").doesNotContain("partly undone");

    assertThat(live()).hasContent("bad");
  }
}
