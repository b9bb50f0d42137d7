package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for a project that has asked for nothing. */
class SafeDefaultsTest extends TeamFixture {

  SafeDefaultsTest(@TempDir Path top) {
    super(top);
    at.write("plumb.yml", "inventory: " + at.path("hosts") + "\n");
  }

  @Test
  void keepsAHotFixThatAnApplyOverwrites() {
    apply("conf");
    sh("echo fix >~conf");
    apply("conf", "other");

    plumb(0, "undo last");

    assertThat(top.resolve("h/conf")).hasContent("fix");
  }

  @Test
  void findsTheSettingsAboveAPlaybook() {
    at.write("plumb.yml", "inventory: hosts\nkeep_undo: 0\n");
    at.write("plays/site.yml", play("web", "conf"));
    Project outside = new Project(top);

    assertThat(outside.plumb("apply", at.path("plays/site.yml"), "-c", "local"))
        .as(outside::output)
        .isZero();

    assertThat(files()).containsExactly("conf");
    assertThat(plumb(0, "undo --list -i one,")).contains("no former state");
  }

  @ParameterizedTest
  @ValueSource(strings = {"site.yml", "deploy.yml"})
  void addsOnlySettingsToAnAnsibleProject(String playbook) {
    Project old = new Project(top.resolve("old"));
    old.write("ansible.cfg", "[defaults]\ninventory = hosts.ini\n");
    old.write("hosts.ini", "shop ansible_connection=local\n");
    old.write(
        playbook,
        "- {hosts: all, gather_facts: false, tasks: [debug: {msg: 'on {{ inventory_hostname }}'}]}");

    assertThat(old.plumb("init")).as(old::output).isZero();

    assertThat(old.file("").toFile().list())
        .containsExactlyInAnyOrder("ansible.cfg", "hosts.ini", playbook, "plumb.yml");
    assertThat(old.plumb("check", old.path(playbook))).as(old::output).isZero();
    assertThat(old.output()).contains("on shop");
  }

  @ParameterizedTest
  @ValueSource(strings = {"664", "600"})
  void tellsDriftInACloneWithAnotherUmask(String mode) {
    at.write("files/conf/app", "2");
    sh("chmod %s files/conf/app".formatted(mode));
    apply("{copy: {src: conf/, dest: ~conf, mode: '0644'}}");
    sh("echo 8 >~conf/app; chmod 644 files/conf/app");

    assertThat(plumb(2, "check site.yml --drift-only")).contains("drift").doesNotContain("pending");
  }

  @Test
  void takesAPreservedModeForAnEdit() {
    at.write("files/app", "2");
    apply("{copy: {src: app, dest: ~app, mode: preserve}}");
    sh("chmod 600 files/app");

    plumb(0, "check site.yml --drift-only");
    plumb(2, "check site.yml");
  }

  @Test
  void callsNoHostRightOnWhichALeftoverGrantsAccess() {
    apply("conf", "notes", "authorized_keys");
    apply("conf", "authorized_keys");
    plumb(0, "check site.yml");
    apply("conf");

    assertThat(plumb(2, "check site.yml --drift-only")).contains("leftovers that grant access");

    prune();
    plumb(0, "check site.yml");
  }

  @Test
  void gathersTheFactsOfAHostOutsideTheLimit() {
    at.write("hosts", "one\ntwo\n");
    declare("{copy: {dest: ~conf, content: \"${hostvars.two.ansible_system!'dropped'}\"}}");

    plumb(0, "apply site.yml --limit one");

    assertThat(top.resolve("h/conf")).hasContent("Linux");
  }

  @Test
  void stopsIfSuchAHostDoesNotAnswer() {
    at.write("hosts", "one\ntwo ansible_connection=ssh ansible_host=127.0.0.1 ansible_port=1\n");
    declare(
        "first", "{copy: {dest: ~conf, content: \"${hostvars.two.ansible_system!'dropped'}\"}}");

    assertThat(plumb(6, "apply site.yml --limit one"))
        .contains("facts of two, which is outside --limit", "--no-safe");
    assertThat(files()).isEmpty();
    assertThat(plumb(2, "check site.yml --limit one"))
        .contains("facts of two")
        .doesNotContain("--no-safe");

    declare("{copy: {dest: ~conf, content: '${hostvars.two.ansible_host}'}}");
    plumb(0, "apply site.yml --limit one");
  }

  @Test
  void printsNoWholeFileAndNoDigestBesideADiffInAPipe() {
    at.write("plumb.yml", "diff: true\ninventory: " + at.path("hosts") + "\n");
    assertThat(apply("{copy: {dest: ~conf, content: \"first\\nold\\n\"}}")).doesNotContain("first");

    assertThat(apply("{copy: {dest: ~conf, content: \"first\\nnew\\n\"}}"))
        .contains("+new")
        .doesNotContain("sha256", "Validations");
    at.write("plumb.yml", "inventory: " + at.path("hosts") + "\n");
    assertThat(apply("{copy: {dest: ~conf, content: last}}", "{command: 'true'}"))
        .doesNotContain("sha256", "not run");
  }
}
