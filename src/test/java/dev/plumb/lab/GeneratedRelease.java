package dev.plumb.lab;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * A playbook for a shop with a database and a metrics agent. Its second release has one fault, and
 * some of a migration, a rotation, a revocation, a stop and a build.
 */
final class GeneratedRelease {

  enum Fault {
    SHOP,
    AGENT,
    COMMAND,
    MODULE
  }

  enum Part {
    MIGRATION,
    ROTATION,
    REVOCATION,
    STOP,
    BUILD
  }

  final Fault fault;
  final Set<Part> parts = EnumSet.noneOf(Part.class);
  final boolean isDeclared;

  private final String name;
  private final Random random;
  private final List<String> handlers = new ArrayList<>();

  GeneratedRelease(int seed) {
    name = "law" + seed;
    // The first numbers of neighbouring seeds are alike.
    random = new Random(new Random(seed).nextLong());
    fault = Fault.values()[seed % Fault.values().length];
    isDeclared = random.nextBoolean();
    EnumSet.allOf(Part.class).stream().filter(_ -> random.nextInt(5) < 3).forEach(parts::add);
  }

  String named(String text) {
    return text.replace("@", "/srv/" + name + "/").replace("NAME", name);
  }

  /** Returns whether the former release can serve again, and an undo may build it. */
  boolean hasOnlyBadFiles() {
    return fault == Fault.AGENT
        || (fault == Fault.SHOP
            && !parts.contains(Part.MIGRATION)
            && (isDeclared || !parts.contains(Part.BUILD)));
  }

  /**
   * Returns the script that prepares a host. The shop keeps the schema and the password with which
   * it has started, and the migration drops the tables that its code does not know.
   */
  String host() {
    return named(
        """
        set -e; mkdir -p @shop @agent @legacy @db; useradd -m NAME; echo 'Elm Street' >@db/table1
        echo 'exec sleep 1d' >@legacy/app; touch @banner
        echo sound=yes schema=1 | tee @shop/src >@shop/built; echo password=none >@shop/env
        echo '. @shop/src; for t in @db/table*; do [ $t = @db/table$schema ] && continue
          [ $schema = 1 ] || cp $t @db/table$schema; rm $t; done' >@shop/migrate
        echo '. @shop/%s; . @shop/env; [ $sound = yes ] || exit 1
          echo $schema $password >/run/NAME; exec sleep 1d' >@shop/app
        for each in shop agent legacy; do
          printf '[Service]\\nExecStart=/bin/sh @%%s/app\\nWorkingDirectory=@%%s\\n' $each $each >/etc/systemd/system/NAME-$each.service
        done; systemctl daemon-reload
        """
            .formatted(parts.contains(Part.BUILD) ? "built" : "src"));
  }

  /** Returns the script that prints a word for each thing that is as it should be. */
  String findings() {
    return named(
        """
        read -r schema password </run/NAME; . @shop/env.db
        systemctl is-active -q NAME-shop && [ -e @db/table$schema ] && [ $password = $accepted ] && echo shop
        systemctl is-active -q NAME-agent && echo agent
        systemctl is-active -q NAME-legacy || echo stopped
        grep -qs AAAA /home/NAME/.ssh/authorized_keys || echo revoked
        [ $accepted = first ] || echo rotated
        grep -qr 'Elm Street' @db && echo data; systemctl stop 'NAME-*'
        """);
  }

  private String then(Part part, String first, String second) {
    return parts.contains(part) ? second(first, second) : first;
  }

  private static String second(String first, String second) {
    return "${(release == '1')?then('%s', '%s')}".formatted(first, second);
  }

  private String kind(String word) {
    return isDeclared ? ", vars: {plumb_kind: " + word + "}" : "";
  }

  /** Returns a task, and those that follow its changes as handlers or by its result. */
  private List<String> chain(String id, String cause, List<String> followers, boolean byHandlers) {
    List<String> tasks = new ArrayList<>();
    tasks.add("{name: %s, %s, %s: %1$s}".formatted(id, cause, byHandlers ? "notify" : "register"));
    for (String each : followers) {
      String head = "{name: step %d, %s, ".formatted(random.nextInt(1_000_000), each);
      if (byHandlers) {
        handlers.add(head + "listen: " + id + "}");
      } else {
        tasks.add(head + "when: " + id + ".changed}");
      }
    }
    return tasks;
  }

  String playbook() {
    String password = then(Part.ROTATION, "first", "second");
    String restart = "service: {name: NAME-shop, state: restarted}";
    List<String> afterCode = new ArrayList<>();
    if (parts.contains(Part.BUILD)) {
      afterCode.add("command: cp src built, args: {chdir: @shop}" + kind("repeatable"));
    }
    if (parts.contains(Part.MIGRATION)) {
      afterCode.add("command: sh @shop/migrate" + kind("migration"));
    }
    Collections.shuffle(afterCode, random);
    afterCode.add(restart);
    boolean byHandlers = random.nextBoolean();
    List<List<String>> chains = new ArrayList<>();
    chains.add(
        chain(
            "code",
            "copy: {dest: @shop/src, content: \"v=${release} schema=%s sound=%s\"}"
                .formatted(
                    then(Part.MIGRATION, "1", "2"),
                    fault == Fault.SHOP ? second("yes", "no") : "yes"),
            afterCode,
            byHandlers));
    chains.add(
        chain(
            "settings",
            "copy: {dest: @shop/env, content: \"password=" + password + "\"}",
            List.of("shell: \"echo accepted=" + password + " >@shop/env.db\"", restart),
            byHandlers));
    chains.add(
        chain(
            "metrics",
            "copy: {dest: @agent/app, content: \"exec sleep %s\"}"
                .formatted(second("1d", fault == Fault.AGENT ? "often" : "2d")),
            List.of("service: {name: NAME-agent, state: restarted}"),
            random.nextBoolean()));
    chains.add(
        List.of(
            "authorized_key: {user: NAME, state: \"%s\", key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl}"
                .formatted(then(Part.REVOCATION, "present", "absent"))));
    chains.add(
        List.of(
            "service: {name: NAME-legacy, state: \"%s\"}"
                .formatted(then(Part.STOP, "started", "stopped"))));
    Collections.shuffle(chains, random);
    List<String> tasks = new ArrayList<>();
    for (List<String> each : chains) {
      tasks.addAll(each);
      if (random.nextBoolean()) {
        tasks.add("meta: flush_handlers");
      }
    }
    if (fault == Fault.COMMAND || fault == Fault.MODULE) {
      tasks.add(
          random.nextInt(1, tasks.size() + 1),
          (fault == Fault.COMMAND
                  ? "command: \"cp @%s @motd\""
                  : "copy: {src: \"@%s\", dest: @motd, remote_src: true}")
              .formatted(second("banner", "none")));
    }
    return named(
        "- hosts: all\n  gather_facts: false\n  tasks:\n  - %s\n  handlers: [%s]\n"
            .formatted(String.join("\n  - ", tasks), String.join(",\n    ", handlers)));
  }
}
