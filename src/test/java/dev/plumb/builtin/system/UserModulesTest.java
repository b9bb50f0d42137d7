package dev.plumb.builtin.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.system.UserState.Password;
import dev.plumb.change.Plan;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Reading;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserModulesTest {

  private static final UserState.Present ETCD =
      new UserState.Present(
          Optional.of(900),
          Optional.of(901),
          "etcd",
          true,
          Set.of(),
          "",
          "/home/etcd",
          "/bin/sh",
          new Password.NotRequested(),
          Optional.empty(),
          true,
          PasswordAgeing.NONE,
          Optional.empty());

  private final ModuleHarness<UserSpec, UserState> user = ModuleHarness.of(new UserModule());
  private final ModuleHarness<GroupModule.Spec, GroupModule.State> group =
      ModuleHarness.of(new GroupModule());

  private static UserState.Present in(String... groups) {
    return new UserState.Present(
        Optional.of(900),
        Optional.of(901),
        "etcd",
        true,
        Set.of(groups),
        "",
        "/home/etcd",
        "/bin/sh",
        new Password.NotRequested(),
        Optional.empty(),
        true,
        PasswordAgeing.NONE,
        Optional.empty());
  }

  private static UserState.Present with(Password password) {
    return new UserState.Present(
        Optional.of(900),
        Optional.of(901),
        "etcd",
        true,
        Set.of(),
        "",
        "/home/etcd",
        "/bin/sh",
        password,
        Optional.empty(),
        true,
        PasswordAgeing.NONE,
        Optional.empty());
  }

  @Nested
  class Users {

    @Test
    void addsUserWithAllRequestedProperties() {
      user.plan(
              "{name: etcd, group: etcd, groups: 'adm, etcd', home: /var/lib/etcd, system: true,"
                  + " shell: /usr/sbin/nologin, create_home: false}",
              new UserState.Absent(true))
          .describes(
              "user: absent -> present, system account, group etcd, groups [adm, etcd], shell /usr/sbin/nologin, home /var/lib/etcd, no password")
          .needs(
              """
              user: absent -> present
                run note the creation of etcd
                run useradd -g etcd -G adm,etcd -d /var/lib/etcd -s /usr/sbin/nologin -r -M -- etcd
                run remove the note about etcd
              """);
    }

    @Test
    void usesExistingGroupOfSameName() {
      user.plan("name: etcd", new UserState.Absent(true))
          .needs(
              """
              user: absent -> present
                run note the creation of etcd
                run useradd -N -m -- etcd
                run remove the note about etcd
              """);
    }

    @Test
    void changesOnlyWhatDiffers() {
      user.plan(
              "{name: etcd, uid: 901, shell: /bin/bash, home: /srv, move_home: true,"
                  + " comment: the daemon}",
              ETCD)
          .needs(
              """
              uid: 900 -> 901
                run usermod -u 901 -- etcd
              comment: none -> the daemon
                run usermod -c the daemon -- etcd
              home: /home/etcd -> /srv
                run usermod -d /srv -m -- etcd
                run create home directory of etcd /etc/skel
              shell: /bin/sh -> /bin/bash
                run usermod -s /bin/bash -- etcd
              """);
    }

    @Test
    void leavesUnspecifiedPropertiesAlone() {
      user.plan("name: etcd", in("adm", "docker")).isInSync();
    }

    @Test
    void removesUnlistedGroups() {
      user.plan("{name: etcd, groups: [docker]}", in("adm"))
          .needs(
              """
              groups: adm -> docker
                run usermod -G docker -- etcd
              """);
    }

    @Test
    void appendsNothingWithoutGroups() {
      user.plan("{name: etcd, append: true}", in("adm")).isInSync();
    }

    @Test
    void keepsOtherGroupsWhenAppending() {
      user.plan("{name: etcd, groups: [docker], append: true}", in("adm"))
          .needs(
              """
              groups: adm -> adm,docker
                run usermod -a -G docker -- etcd
              """);
    }

    @Test
    void treatsEmptyListAsNoGroups() {
      user.plan("{name: etcd, groups: []}", in("adm"))
          .needs(
              """
              groups: adm -> none
                run usermod -G  -- etcd
              """);
    }

    @Test
    void acceptsPrimaryGroupInGroupList() {
      user.plan("{name: etcd, groups: [etcd, adm]}", in("adm")).isInSync();
    }

    @Test
    void setsAPasswordWithoutShowingIt() {
      var planned =
          user.plan(
              "{name: etcd, password: $6$s$new}", with(Password.Hash.of(Secret.of("$6$s$old"))));

      planned.needs(
          """
          password: ******** -> ********
            run chpasswd -e
          """);
      assertThat(planned.plan())
          .isInstanceOfSatisfying(
              Plan.Needed.class,
              needed ->
                  assertThat(
                          ((Step.Run)
                                  ((dev.plumb.change.Change) needed.changes().getFirst())
                                      .steps()
                                      .getFirst())
                              .command()
                              .input()
                              .utf8())
                      .isEqualTo("etcd:$6$s$new\n"));
    }

    @Test
    void keepsPasswordWhenUpdateIsOnCreate() {
      user.plan(
              "{name: etcd, password: $6$s$new, update_password: on_create}",
              with(Password.Hash.of(Secret.of("$6$s$old"))))
          .isInSync();
    }

    @Test
    void failsWhenPasswordIsUnreadable() {
      user.plan("{name: etcd, password: $6$s$new}", with(new Password.Hidden()))
          .isBlocked("Password is unreadable")
          .notFixableByEarlierTask();
    }

    @Test
    void createsAMissingShadowEntryFirst() {
      UserState found = new UserState.Unshadowed(with(Password.Hash.of(Secret.of("x"))));

      user.plan("{name: etcd, expires: -1}", found)
          .needs(
              """
              shadow entry: absent -> present
                run usermod -e  -- etcd
              """);
    }

    @Test
    void locksAPasswordAndKeepsItsHash() {
      UserState.Present open = with(Password.Hash.of(Secret.of("$6$s$a")));
      UserState.Present locked = with(Password.Hash.of(Secret.of("!$6$s$a")));

      user.plan("{name: etcd, password_lock: true}", open)
          .needs(
              """
              locked: no -> yes
                run usermod -L -- etcd
              """);
      user.plan("{name: etcd, password_lock: false}", locked)
          .needs(
              """
              locked: yes -> no
                run usermod -U -- etcd
              """);
      user.plan("{name: etcd, password: $6$s$a}", locked).isInSync();
      // There is no password that could be unlocked.
      user.plan("{name: etcd, password_lock: false}", with(Password.Hash.of(Secret.of("!"))))
          .isInSync();
    }

    @Test
    void setsAndRemovesTheDayOfExpiry() {
      user.plan("{name: etcd, expires: 86400.5}", with(Password.Hash.of(Secret.of("!"))))
          .needs(
              """
              expires: none -> 1970-01-02
                run usermod -e 1970-01-02 -- etcd
              """);
      user.plan("{name: etcd, expires: -1}", with(Password.Hash.of(Secret.of("!")))).isInSync();
    }

    @Test
    void createsMissingHomeDirectoryAndKey() {
      UserState.Present found =
          new UserState.Present(
              Optional.of(900),
              Optional.of(901),
              "etcd",
              true,
              Set.of(),
              "",
              "/home/etcd",
              "/bin/sh",
              new Password.NotRequested(),
              Optional.empty(),
              false,
              PasswordAgeing.NONE,
              Optional.empty());

      user.plan("{name: etcd, generate_ssh_key: true}", found)
          .needs(
              """
              home directory: no -> yes
                run create home directory of etcd /etc/skel
              SSH key: no -> yes
                run create SSH key of etcd
              """);
    }

    @Test
    void isBlockedByAMissingGroup() {
      user.plan(
              "{name: etcd, group: etcd}",
              new UserState.MissingGroups(List.of("etcd"), new UserState.Absent(false)))
          .isBlocked("No such group")
          .fixableByEarlierTask();
    }

    @Test
    void deletesAUser() {
      user.plan("{name: etcd, state: absent, remove: true}", ETCD)
          .needs(
              """
              user: present -> absent
                run userdel -r -- etcd
              """);
      user.plan("{name: etcd, state: absent}", new UserState.Absent(false)).isInSync();
    }

    @Test
    void limitsTheAgeOfAPassword() {
      UserState.Present found = with(new Password.Hash(Secret.of("x"), false));
      user.plan(
              "{name: etcd, password_expire_max: 90, password_expire_min: -1,"
                  + " password_expire_account_disable: 30}",
              found)
          .needs(
              """
              password ageing: min none, max none, warn none, inactive none -> min none, max 90, warn none, inactive 30
                run chage -m -1 -M 90 -I 30 -- etcd
              """);
      user.plan("{name: etcd, password_expire_warn: -1}", found).isInSync();
      user.plan("{name: etcd, password_expire_max: 90, umask: '077'}", new UserState.Absent(false))
          .needs(
              """
              user: absent -> present
                run note the creation of etcd
                run useradd -m -K UMASK=077 -- etcd
                run chage -M 90 -- etcd
                run remove the note about etcd
              """);
      user.plan("{name: etcd, password_expire_max: 90}", with(new Password.Hidden()))
          .isBlocked("Password is unreadable");
    }

    @Test
    void parsesHostOutput() {
      var probe =
          new UserModule()
              .probe(user.read("{name: deploy, groups: [sudo], group: deploy, password: '!'}"));

      assertThat(probe.questions())
          .map(Object::toString)
          .containsExactly(
              "getent passwd deploy",
              "groups of deploy",
              "getent group deploy sudo",
              "cut -d: -f3 /etc/group",
              "shadow entry of deploy",
              "home directory of deploy ",
              "test -e /var/lib/plumb/unfinished/user.deploy");
      assertThat(
              probe.read(
                  List.of(
                      Exec.Exited.of(0, "deploy:x:1001:1001:Me,,,:/home/deploy:/bin/bash\n", ""),
                      Exec.Exited.of(
                          0,
                          "uid=1001(deploy) gid=1001(deploy) groups=1001(deploy),27(sudo),100(users),5000(vpn access)\n",
                          ""),
                      Exec.Exited.of(0, "deploy:x:1001:\nsudo:x:27:admin\n", ""),
                      Exec.Exited.of(0, "27\n100\n1001\n", ""),
                      Exec.Exited.of(0, "deploy:!:19000:0:99999:7::1:\n", ""),
                      Exec.Exited.of(0, "", ""),
                      Exec.Exited.of(1, "", ""))))
          .isEqualTo(
              Reading.of(
                  new UserState.Present(
                      Optional.of(1001),
                      Optional.of(1001),
                      "deploy",
                      true,
                      Set.of("sudo", "users"),
                      "Me,,,",
                      "/home/deploy",
                      "/bin/bash",
                      Password.Hash.of(Secret.of("!")),
                      Optional.of(LocalDate.EPOCH.plusDays(1)),
                      true,
                      new PasswordAgeing(
                          Optional.of(0), Optional.of(99999), Optional.of(7), Optional.empty()),
                      Optional.empty())));
    }

    @Test
    void finishesAUserWhoIsOnlyInPasswd() {
      String task = "{name: etcd, groups: [adm], password: '$1$a$b', update_password: on_create}";
      Reading<UserState> found =
          new UserModule()
              .probe(user.read(task))
              .read(
                  List.of(
                      Exec.Exited.of(0, "etcd:x:1001:1001::/home/etcd:/bin/sh\n", ""),
                      Exec.Exited.of(0, "uid=1001(etcd) gid=1001 groups=1001\n", ""),
                      Exec.Exited.of(0, "adm:x:4:\n", ""),
                      Exec.Exited.of(0, "4\n", ""),
                      Exec.Exited.of(2, "", ""),
                      Exec.Exited.of(2, "", ""),
                      Exec.Exited.of(0, "", ""),
                      Exec.Exited.of(0, "", "")));

      Plan<UserState> plan = user.plan(task, ((Reading.Observed<UserState>) found).state()).plan();

      assertThat(((Plan.Needed<UserState>) plan).changes().getFirst().steps())
          .map(Object::toString)
          .startsWith(
              "run finish the creation of etcd /etc/skel",
              "run usermod -G adm -- etcd",
              "run chpasswd -e")
          .endsWith("run remove the note about etcd");
    }

    @Test
    void recognizesGroupsByTheirIds() {
      Reading<UserState> found =
          new UserModule()
              .probe(user.read("{name: deploy, groups: [27, adm]}"))
              .read(
                  List.of(
                      Exec.Exited.of(0, "deploy:x:1001:1001::/home/deploy:/bin/bash\n", ""),
                      Exec.Exited.of(
                          0,
                          "uid=1001(deploy) gid=1001(deploy) groups=1001(deploy),4(adm),27(sudo)\n",
                          ""),
                      Exec.Exited.of(0, "sudo:x:27:deploy\nadm:x:4:deploy\n", ""),
                      Exec.Exited.of(0, "4\n27\n1001\n", ""),
                      Exec.Exited.of(0, "deploy:x:1001:\n", ""),
                      Exec.Exited.of(0, "", ""),
                      Exec.Exited.of(1, "", "")));

      user.plan("{name: deploy, groups: [27, adm]}", ((Reading.Observed<UserState>) found).state())
          .isInSync();
    }

    @Test
    void acceptsPrimaryGroupInGroupListByItsId() {
      Reading<UserState> found =
          new UserModule()
              .probe(user.read("{name: deploy, group: adm, groups: [4]}"))
              .read(
                  List.of(
                      Exec.Exited.of(0, "deploy:x:1001:4::/home/deploy:/bin/bash\n", ""),
                      Exec.Exited.of(0, "uid=1001(deploy) gid=4(adm) groups=4(adm)\n", ""),
                      Exec.Exited.of(0, "adm:x:4:\nadm:x:4:\n", ""),
                      Exec.Exited.of(0, "4\n", ""),
                      Exec.Exited.of(0, "", ""),
                      Exec.Exited.of(1, "", "")));

      user.plan(
              "{name: deploy, group: adm, groups: [4]}",
              ((Reading.Observed<UserState>) found).state())
          .isInSync();
    }

    @Test
    void isBlockedByAnIdInUse() {
      UserSpec spec = user.read("{name: etcd, uid: 900}");

      Reading<UserState> found =
          new UserModule()
              .probe(spec)
              .read(
                  List.of(
                      Exec.Exited.of(2, "ping:x:900:900::/:/bin/sh\n", ""),
                      Exec.Exited.of(2, "", ""),
                      Exec.Exited.of(0, "", ""),
                      Exec.Exited.of(1, "", "")));

      assertThat(found).isEqualTo(Reading.of(new UserState.TakenId("ping")));
      user.plan(spec, new UserState.TakenId("ping"))
          .isBlocked("ID is in use")
          .withDetail(
              "The ID 900 belongs to the user ping. To share it, set:\n    non_unique: true")
          .fixableByEarlierTask();
    }

    @Test
    void setsExpiryOfSystemUsers() {
      user.plan("{name: etcd, system: true, expires: 86400}", new UserState.Absent(false))
          .needs(
              """
              user: absent -> present
                run note the creation of etcd
                run useradd -e 1970-01-02 -r -m -- etcd
                run usermod -e 1970-01-02 -- etcd
                run remove the note about etcd
              """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunter2plain", "correcthorse1", "$6$", "a:b", "$6$salt$ha sh"})
    void rejectsAPasswordThatIsNoHash(String password) {
      user.rejects(
          "{name: etcd, password: '" + password + "'}",
          "Invalid arguments: The module user must have the hash of a password as \"password\","
              + " such as \"mkpasswd\" prints; the host would store any other text as it is, and"
              + " nobody could log in with it.");
    }

    @Test
    void rejectsAnIdAsName() {
      user.rejects(
          "{name: '0', state: absent}",
          "Invalid arguments: The module user must have a name as \"name\", but was given the"
              + " number 0.");
    }

    @Test
    void treatsGetentFailureAsUnreadable() {
      assertThat(
              new UserModule()
                  .probe(user.read("name: etcd"))
                  .read(
                      List.of(
                          Exec.Exited.of(127, "", "sh: getent: not found"),
                          Exec.Exited.of(127, "", "sh: getent: not found"),
                          Exec.Exited.of(0, "", ""),
                          Exec.Exited.of(1, "", ""))))
          .isInstanceOf(Reading.Unreadable.class);
    }
  }

  @Nested
  class Groups {

    @Test
    void addsAGroup() {
      group
          .plan("{name: etcd, gid: 900, system: true}", new GroupModule.State.Absent())
          .describes("group: absent -> present, gid 900, system group")
          .needs(
              """
              group: absent -> present
                run groupadd -r -g 900 -- etcd
              """);
    }

    @Test
    void changesGid() {
      group
          .plan("{name: etcd, gid: 900}", new GroupModule.State.Present(Optional.of(901)))
          .needs(
              """
              gid: 901 -> 900
                run groupmod -g 900 -- etcd
              """);
    }

    @Test
    void leavesGidAloneWhenUnspecified() {
      group.plan("name: etcd", new GroupModule.State.Present(Optional.of(901))).isInSync();
    }

    @Test
    void deletesAGroup() {
      group
          .plan("{name: etcd, state: absent}", new GroupModule.State.Present(Optional.of(901)))
          .needs(
              """
              group: present -> absent
                run groupdel -- etcd
              """);
    }

    @Test
    void parsesGetentOutput() {
      GroupModule.Spec spec = group.read("{name: docker, gid: 999}");

      assertThat(new GroupModule().probe(spec).questions())
          .hasToString("[getent group docker 999]");
      assertThat(GroupModule.parse(spec, Exec.Exited.of(0, "docker:x:999:deploy\n", "")))
          .isEqualTo(Reading.of(new GroupModule.State.Present(Optional.of(999))));
      assertThat(GroupModule.parse(spec, Exec.Exited.of(2, "", "")))
          .isEqualTo(Reading.of(new GroupModule.State.Absent()));
      assertThat(GroupModule.parse(spec, Exec.Exited.of(127, "", "not found")))
          .isInstanceOf(Reading.Unreadable.class);
    }

    @Test
    void isBlockedByAnIdInUse() {
      GroupModule.Spec spec = group.read("{name: docker, gid: 999}");

      assertThat(GroupModule.parse(spec, Exec.Exited.of(2, "ping:x:999:\n", "")))
          .isEqualTo(Reading.of(new GroupModule.State.TakenId("ping")));
      group
          .plan(spec, new GroupModule.State.TakenId("ping"))
          .isBlocked("ID is in use")
          .fixableByEarlierTask();
    }
  }

  @Test
  void returnsTheGroups() {
    UserSpec spec = user.read("{name: etcd, groups: [adm, audio], append: true}");

    assertThat(user.module().result(spec, in("adm", "audio"), List.of()))
        .containsEntry("uid", Value.number(900))
        .containsEntry("group", Value.number(901))
        .containsEntry("groups", Value.text("adm,audio"))
        .containsEntry("append", Value.bool(true));
  }
}
