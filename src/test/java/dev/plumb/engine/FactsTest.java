package dev.plumb.engine;

import static dev.plumb.engine.ThingModule.done;
import static dev.plumb.engine.ThingModule.get;
import static dev.plumb.engine.ThingModule.is;
import static dev.plumb.engine.ThingModule.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Diagnostic;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** That facts are gathered only when used shows in no result. */
class FactsTest {

  @TempDir Path folder;

  private EngineFixture run;

  @BeforeEach
  void threeHosts() {
    run = new EngineFixture(folder);
    run.host("a");
    run.host("b");
    run.host("outside");
  }

  @Test
  void areThereForOtherHostsInExpressionsAndLoopsOverGroups() {
    run.expectFacts("a", "one").expectFacts("b", "two");

    run.apply(
        """
        - hosts: a:b
          tasks:
            - debug:
                msg: "<#list groups.all as h><#if (hostvars[h].ansible_hostname)??>${h}=${hostvars[h].ansible_hostname} </#if></#list>"
            - debug: {msg: "${hostvars['b'].ansible_facts.hostname}"}
            - debug: {msg: "${hostvars.outside.ansible_hostname!'none'}"}
            - debug: {msg: "${item}"}
              loop: ${groups.all?filter(h -> hostvars[h].ansible_hostname??)}
              run_once: true
        """);

    assertThat(run.messages())
        .containsExactly("a=one b=two", "a=one b=two", "two", "two", "none", "none", "");
  }

  @Test
  void areNotGatheredForAVariableThatIsNamedLikeAnInterface() {
    run.run(
        """
        - hosts: b
          tasks:
            - debug: {msg: "${ansible_lan} ${hostvars.a.ansible_user2}"}
        """,
        "all: {hosts: {a: {ansible_user2: ann}, b: {ansible_lan: 10.0.0.0/8}}}",
        RunOptions.Mode.APPLY,
        options -> options);

    assertThat(run.messages()).containsExactly("10.0.0.0/8 ann");
  }

  @Test
  void areGatheredForAnUndefinedVariableThatIsNamedLikeAnInterface() {
    run.expectFacts("a", "one");

    run.apply(
        """
        - hosts: a
          tasks:
            - debug: {msg: "${ansible_tailscale0!'none'}"}
        """);

    assertThat(run.messages()).containsExactly("none");
    assertThat(run.summary("a").roundTrips()).isEqualTo(1);
  }

  @Test
  void overrideTheInventoryInHostVars() {
    run.expectFacts("b", "gathered");

    run.run(
        """
        - hosts: b
          tasks:
            - debug: {msg: "${hostvars.b.ansible_hostname}"}
        """,
        "all: {hosts: {b: {ansible_hostname: listed}}}",
        RunOptions.Mode.APPLY,
        options -> options);

    assertThat(run.messages()).containsExactly("gathered");
  }

  @Test
  void remainInLaterPlaysThatDoNotGatherThem() {
    run.expectFacts("a", "one");

    run.apply(
        """
        - hosts: a
          tasks: []
        - hosts: a
          gather_facts: false
          tasks:
            - debug: {msg: "${ansible_hostname}"}
        """);

    assertThat(run.messages()).containsExactly("one");
  }

  @Test
  void areThoseFromBeforeTheChangesOfThePlay() {
    run.expectFacts("a", "before");
    run.host("a").expect(get("x"), is("0")).expect(put("x", "1"), done()).expect(get("x"), is("1"));

    run.apply(
        """
        - hosts: a
          tasks:
            - thing: {name: x, value: '1'}
            - debug: {msg: "${ansible_hostname}"}
        """);

    assertThat(run.messages()).endsWith("before");
    // The facts go with the probe, and the change is the second and last round trip.
    assertThat(run.host("a").sent().getFirst().getFirst().questions()).hasSize(3);
    assertThat(run.summary("a").roundTrips()).isEqualTo(2);
  }

  @Test
  void comeFromASetupTaskWhereThePlayGathersNone() {
    run.expectFacts("a", "one").expectFacts("b", "two");

    run.apply(
        """
        - hosts: a
          gather_facts: false
          tasks:
            - setup: {}
            - setup: {}
              delegate_to: b
              delegate_facts: true
            - debug: {msg: "${ansible_hostname} ${hostvars.b.ansible_hostname}"}
        """);

    assertThat(run.messages()).endsWith("one two");
  }

  @Test
  void areGatheredForConditionsOnResults() {
    run.expectFacts("a", "one");

    run.apply(
        """
        - hosts: a
          tasks:
            - debug: {msg: x}
              register: r
              failed_when: ansible_hostname == 'one'
              ignore_errors: true
            - debug: {msg: "${r.failed?c}"}
        """);

    assertThat(run.messages()).endsWith("true");
  }

  @Test
  void areUndefinedForOthersIfTheHostCannotBeReached() {
    run.host("b").refuse(Diagnostic.error("Unreachable", "No route."));

    run.apply(
        """
        - hosts: a:b
          tasks:
            - debug: {msg: "${hostvars.b.ansible_hostname!'none'}"}
        """);

    assertThat(run.messages()).containsExactly("none", "none");
  }
}
