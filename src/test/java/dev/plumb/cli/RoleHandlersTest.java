package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The handlers of a role that serves two applications, and those that a failed run has left. */
@Tag("slow")
class RoleHandlersTest extends TeamFixture {

  private static final String LOOP =
      "tasks: [{include_role: {name: app}, vars: {app: '${item}'}, loop: [shop, blog]}]";
  private static final String RESTART = "- {name: restart, shell: '~appctl restart ${app}'}";
  private static final String VARYING = RESTART.replace("~appctl", "true ${playbook_dir}; ~appctl");
  private static final String MIGRATE =
      "{name: migrate, command: test ! -e ~down, changed_when: false}";
  private static final String INSTALL = "copy: {dest: ~app-2, content: x}, notify: restart";

  private boolean isAnsible;

  RoleHandlersTest(@TempDir Path top) {
    super(top);
    sh("touch ~starts; printf old >~shop.conf; printf new >~blog.conf");
    sh("printf '#!/bin/sh\\necho $2 >>~starts' >~appctl; chmod +x ~appctl");
  }

  private void write(String file, String text) {
    at.write(file, onHost(isAnsible ? text.replaceAll("\\$\\{(.*?)}", "{{ $1 }}") : text));
  }

  private void project(String uses, String handlers) {
    String task = "- {copy: {dest: '~${app}.conf', content: new}, notify: restart}";
    write("roles/app/tasks/main.yml", task);
    write("roles/app/handlers/main.yml", handlers);
    write("roles/outer/meta/main.yml", "{allow_duplicates: true}");
    write("roles/outer/tasks/main.yml", "- import_role: {name: app}");
    write("one.yml", "- include_role: {name: app}");
    for (String app : new String[] {"shop", "blog"}) {
      write("roles/" + app + "/tasks/main.yml", task.replace("${app}", app));
      write("roles/" + app + "/handlers/main.yml", handlers.replace("${app}", app));
    }
    write("site.yml", "- {hosts: all, vars: {which: app}, " + uses + "}");
  }

  private String run(int status, String options) {
    return plumb(status, "apply site.yml" + options + (isAnsible ? " --ansible" : ""));
  }

  /** Returns the restarts since the last call. */
  private String starts() throws IOException {
    Path log = top.resolve("h/starts");
    String all = String.join(" ", Files.readAllLines(log));
    Files.writeString(log, "");
    return all;
  }

  static Stream<Arguments> uses() {
    return """
    tasks: [{include_role: {name: app}, vars: {app: '${item}'}, loop: [shop, blog]}]
    tasks: [{include_role: {name: app}, loop: [shop, blog], loop_control: {loop_var: app}}]
    tasks: [{include_role: {name: outer}, vars: {app: '${item}'}, loop: [shop, blog]}]
    tasks: [{include_role: {name: '${item}'}, loop: [shop, blog]}]
    tasks: [{include_tasks: one.yml, vars: {app: '${item}'}, loop: [shop, blog]}]
    tasks: [{include_role: {name: shop}}, {include_role: {name: blog}}]
    tasks: [{include_role: {name: app}, vars: {app: shop}}, {include_role: {name: app}, vars: {app: blog}}]
    tasks: [{include_role: {name: '${which}'}, vars: {app: shop}}, {include_role: {name: '${which}'}, vars: {app: blog}}]
    tasks: [{import_role: {name: app}, vars: {app: shop}}, {import_role: {name: app}, vars: {app: blog}}]
    roles: [{role: app, app: shop}, {role: app, app: blog}]
    roles: [{role: app, vars: {app: shop}}, {role: app, vars: {app: blog}}]
    """
        .lines()
        .flatMap(uses -> Stream.of(Arguments.of(uses, false), Arguments.of(uses, true)));
  }

  @ParameterizedTest
  @MethodSource("uses")
  void restartsEachApplicationThatHasChanged(String uses, boolean ansible) throws IOException {
    isAnsible = ansible;
    project(uses, RESTART);

    run(0, " --keep-undo 0");
    assertThat(starts()).isEqualTo("shop");
    sh("rm ~*.conf");
    assertThat(run(0, " --keep-undo 0")).contains("changed=4");
    assertThat(starts()).isEqualTo("shop blog");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        RESTART,
        "- {name: restart, shell: '~appctl restart $APP', environment: {APP: '${app}'}}"
      })
  void restartsTheSameApplicationAfterAFailedRunAndInAnUndo(String handler) throws IOException {
    project(LOOP.replaceFirst("]$", ", " + MIGRATE + "]"), handler);
    sh("touch ~down");
    run(3, " --no-safe");
    sh("rm ~down");
    run(0, "");
    assertThat(starts()).isEqualTo("shop");

    sh("printf old >~shop.conf");
    run(0, "");
    plumb(0, "undo last");
    assertThat(starts()).isEqualTo("shop shop");
  }

  @Test
  void findsThePendingUseAfterAnEditOfItsVariables() throws IOException {
    String uses = "roles: [{role: app, app: shop, size: %d}, {role: app, app: blog}], tasks: [%s]";
    project(uses.formatted(1, "fail: {}"), RESTART);
    run(3, " --no-safe");
    project(uses.formatted(2, ""), RESTART);
    run(0, "");
    assertThat(starts()).isEqualTo("shop");
  }

  @Test
  void leavesThePendingHandlerOfALaterIncludeAtAFlush() throws IOException {
    String use = "{include_role: {name: '${which}'}, vars: {app: %s}}, ";
    String uses = use.formatted("blog") + "meta: flush_handlers, " + use.formatted("shop");
    project("tasks: [" + uses + MIGRATE + "]", RESTART);
    sh("touch ~down");
    run(3, " --no-safe");
    sh("rm ~down");
    run(0, "");
    assertThat(starts()).isEqualTo("shop");
  }

  @Test
  void restartsNoOtherApplicationForAUseThatIsGone() throws IOException {
    project(LOOP.replaceFirst("]$", ", fail: {}]"), RESTART);
    run(3, " --no-safe");
    project(LOOP.replace("shop", "wiki"), RESTART);
    assertThat(run(0, "")).contains("Pending handler is gone");
    assertThat(starts()).isEqualTo("wiki");
  }

  @ParameterizedTest
  @ValueSource(strings = {LOOP, "roles: [{role: app, app: shop}, {role: app, app: blog}]"})
  void runsOnceWhatIsTheSameForAllUses(String uses) throws IOException {
    project(
        uses, "- {name: restart, shell: ~appctl restart nginx, when: ansible_system == 'Linux'}");
    sh("rm ~*.conf");
    run(0, "");
    assertThat(starts()).isEqualTo("nginx");
    plumb(0, "undo last");
    assertThat(starts()).isEqualTo("nginx");
  }

  @Test
  void keepsTheOrderOfHandlersWithinEachUse() throws IOException {
    project(
        LOOP,
        "- {name: restart, shell: echo units >>~starts, notify: then}\n"
            + RESTART.replace("restart", "then"));
    sh("rm ~*.conf");
    run(0, "");
    assertThat(starts()).isEqualTo("units shop units blog");
  }

  @ParameterizedTest
  @ValueSource(strings = {LOOP, "tasks: [{include_role: {name: '${item}'}, loop: [shop, blog]}]"})
  void runsTheHandlerOfACommonDependencyOnceBeforeTheOthers(String uses) throws IOException {
    project(uses, RESTART);
    write("roles/units/handlers/main.yml", "- {name: units, shell: echo units >>~starts}");
    Stream.of("app", "shop", "blog")
        .forEach(role -> write("roles/" + role + "/meta/main.yml", "dependencies: [units]"));
    sh("rm ~*.conf; sed -i 's/restart/[units, restart]/' roles/*/tasks/main.yml");
    run(0, "");
    assertThat(starts()).isEqualTo("units shop blog");
  }

  @Test
  void runsACommonHandlerOnceAfterThoseOfEachUse() throws IOException {
    project(LOOP, RESTART + "\n- {name: nginx, shell: echo nginx >>~starts}");
    sh("rm ~*.conf; sed -i 's/restart/[nginx, restart]/' roles/*/tasks/main.yml");
    run(0, "");
    assertThat(starts()).isEqualTo("shop blog nginx");
  }

  @Test
  void listensOnlyToItsOwnItem() throws IOException {
    project(LOOP, RESTART.replace("name:", "name: bounce, listen:"));
    run(0, "");
    assertThat(starts()).isEqualTo("shop");
  }

  @Test
  void takesNoHandlerOfAnotherPlayInAnUndo() throws IOException {
    project("roles: [{role: twin, app: blog}]}\n- {hosts: all, " + LOOP, VARYING);
    sh("cp -r roles/app roles/twin");
    run(0, "");
    plumb(0, "undo last");
    assertThat(starts()).isEqualTo("shop shop");
  }

  @Test
  void losesNoRestartIfAnEditHidesWhichUseItWas() throws IOException {
    String uses = "roles: [{role: app, app: shop, size: %d}, {role: app, app: blog}]";
    project(uses.formatted(1), VARYING);
    run(0, "");
    project(uses.formatted(2), VARYING);
    plumb(0, "undo last");
    assertThat(starts()).startsWith("shop shop");
  }

  @Test
  void restartsNoOtherApplicationInAPrune() throws IOException {
    sh("rm ~shop.conf");
    project(LOOP, RESTART);
    commit();
    run(0, "");
    project(LOOP.replace("shop, ", ""), RESTART);
    commit();
    assertThat(prune()).contains("Handler not run");
    assertThat(starts()).isEqualTo("shop");
  }

  @Test
  void letsThePlayReplaceTheHandlerOfARole() throws IOException {
    project(
        "roles: [{role: app, app: shop}], handlers: [{name: restart, shell: echo own >>~starts}]",
        RESTART);
    run(0, "");
    assertThat(starts()).isEqualTo("own");
  }

  @Test
  void ignoresTheConditionOfAnotherUse() throws IOException {
    project("roles: [{role: shop, when: 1 == 1}, {role: shop, when: 1 == 2}]", RESTART);
    run(0, "");
    assertThat(starts()).isEqualTo("shop");
  }

  private void failAfter(String installation) {
    write("app.yml", "- {" + INSTALL + "}");
    project(
        "tasks: [{stat: {path: ~app-2}, register: it}, {%s, when: '!it.stat.exists'}, %s], handlers: [{name: restart, shell: echo app >>~starts}]"
            .formatted(installation, MIGRATE),
        RESTART);
    sh("touch ~down");
    run(3, " --no-safe");
    sh("rm ~down; touch ~app-2");
  }

  @ParameterizedTest
  @ValueSource(strings = {INSTALL, "include_tasks: app.yml", "include_tasks: '${which}.yml'"})
  void runsAPendingHandlerWhoseTaskIsSkipped(String installation) throws IOException {
    failAfter(installation);
    plumb(2, "check site.yml");
    run(0, "");
    run(0, "");
    assertThat(starts()).isEqualTo("app");
  }

  @Test
  void runsAPendingHandlerInARunThatResumesButNotForOtherTags() throws IOException {
    failAfter(INSTALL + ", tags: install");
    run(0, " --skip-tags install");
    assertThat(starts()).isEmpty();
    run(0, " --start-at-task migrate");
    assertThat(starts()).isEqualTo("app");
  }

  @Test
  void warnsOfAPendingHandlerWhoseRoleIsSkipped() throws IOException {
    failAfter("include_role: {name: shop}");
    assertThat(run(0, "")).contains("Pending handler skipped");
    assertThat(run(0, "")).doesNotContain("Warning");
    assertThat(starts()).isEmpty();
  }

  @Test
  void needsNoAccountForASkippedTask() {
    project(
        "tasks: [{%s, when: 1 == 2, become: true, become_user: plumb-nobody}, %s], handlers: [{name: restart, debug: {}}]"
            .formatted(INSTALL, MIGRATE),
        RESTART);
    assertThat(run(0, "")).doesNotContain("Warning");
  }
}
