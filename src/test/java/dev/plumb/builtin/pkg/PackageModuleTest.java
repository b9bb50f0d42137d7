package dev.plumb.builtin.pkg;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.builtin.pkg.PackageModule.Found;
import dev.plumb.builtin.pkg.PackageModule.Installation;
import dev.plumb.change.Plan;
import dev.plumb.change.Plan.CheckVerdict;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackageModuleTest {

  private final ModuleHarness<PackageModule.Spec, Found> packages =
      ModuleHarness.of(new PackageModule()).withReadOnly("/bin/sh");

  private static Found other(PackageManager manager, Installation curl, Installation vim) {
    return new Found.Other(manager, Map.of("curl", curl, "vim", vim));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DNF    | present | dnf -y install curl
          YUM    | latest  | yum -y install -- curl; yum -y upgrade -- vim
          DNF    | latest  | dnf -y install curl; dnf -y upgrade vim
          ZYPPER | latest  | zypper --non-interactive install --auto-agree-with-licenses -- curl; zypper --non-interactive update --auto-agree-with-licenses -- vim
          APK    | latest  | apk add -- curl; apk add --upgrade -- vim
          PACMAN | latest  | pacman -S --noconfirm --needed -- curl; pacman -S --noconfirm -- vim
          DNF    | absent  | dnf -y remove --setopt=clean_requirements_on_remove=False vim
          YUM    | removed | yum -y remove -- vim
          ZYPPER | absent  | zypper --non-interactive remove -- vim
          APK    | absent  | apk del -- vim
          PACMAN | absent  | pacman -R --noconfirm -- vim
          """)
  void changesPackages(PackageManager manager, String state, String commands) {
    var plan =
        packages
            .plan(
                "{name: [curl, vim], state: %s}".formatted(state),
                other(manager, Installation.ABSENT, Installation.OUTDATED))
            .plan();

    assertThat(((Plan.Needed<Found>) plan).changes().stream().flatMap(c -> c.steps().stream()))
        .map(step -> step.toString().replaceFirst("run ", ""))
        .containsExactly(commands.split("; "));
  }

  @Test
  void reportsEachPackageAndUpdatesListsFirst() {
    packages
        .plan(
            "{name: [curl, vim], update_cache: true, enablerepo: epel, disable_gpg_check: true}",
            other(PackageManager.DNF, Installation.ABSENT, Installation.ABSENT))
        .needs(
            """
            curl: absent -> installed
              run dnf -y makecache --refresh --enablerepo=epel
              run dnf -y install --enablerepo=epel --nogpgcheck curl vim
            vim: absent -> installed
            """);
    packages
        .plan(
            "{name: [curl, vim], update_cache: true}",
            other(PackageManager.DNF, Installation.INSTALLED, Installation.OUTDATED))
        .isInSync();
    packages
        .plan("update_cache: true", new Found.Other(PackageManager.APK, Map.of()))
        .acts(
            CheckVerdict.CHANGES,
            """
            package lists: as they are -> current
              run apk update
            """);
  }

  @Test
  void upgradesEverything() {
    packages
        .plan(
            "{name: '*', state: latest}",
            new Found.Other(PackageManager.DNF, Map.of("*", Installation.OUTDATED)))
        .needs(
            """
            *: outdated -> latest
              run dnf -y upgrade
            """);
  }

  @Test
  void isAptOnDebian() {
    AptState missing =
        new AptState.Packages(
            Map.of("curl", new PackageState.NotInstalled()), Map.of(), Optional.empty());
    packages
        .plan("name: curl", new Found.Debian(missing))
        .needs(
            """
            curl: absent -> installed
              run apt-get -q -y -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold -o APT::Cmd::Pattern-Only=true install -- curl
            """);
    packages
        .plan("name: https://example.com/x.rpm", new Found.Debian(missing))
        .isBlocked("Invalid package")
        .withDetail(
            "On this host, which runs Debian, a task must have a package such as \"etcd-server\" or"
                + " \"etcd-server=3.4*\", but was \"https://example.com/x.rpm\".");
  }

  @Test
  void needsAPackageManager() {
    packages.plan("name: curl", new Found.NoManager()).isBlocked("No package manager");
  }

  @Test
  void rejectsGroupsAndOptions() {
    packages.rejects(
        "name: '@nodejs:20'",
        "Invalid arguments: The module package does not support module streams, or groups with state latest, but was given \"@nodejs:20\".");
  }

  /** Runs the script of the probe with programs that answer as the real ones do. */
  @Test
  void queriesRpmAndDnf(@TempDir Path folder) throws IOException, InterruptedException {
    program(
        folder,
        "rpm",
        "case \"$*\" in *whatprovides*webserver|*' rpm'|*' vim'|*' curl') exit 0 ;; esac; exit 1");
    program(folder, "dnf", "case \"$*\" in *vim) exit 100 ;; esac");

    List<String> names = List.of("curl", "vim", "webserver", "nano");
    Command question =
        packages
            .module()
            .probe(packages.read("{name: [curl, vim, webserver, nano], state: latest}"))
            .questions()
            .getFirst();

    assertThat(PackageManager.parse(names, run(question, folder)))
        .isEqualTo(
            Reading.of(
                new Found.Other(
                    PackageManager.DNF,
                    Map.of(
                        "curl", Installation.INSTALLED,
                        "vim", Installation.OUTDATED,
                        "webserver", Installation.INSTALLED,
                        "nano", Installation.ABSENT))));
    program(folder, "rpm", "echo 'error: cannot open Packages database' >&2; exit 1");
    assertThat(PackageManager.parse(names, run(question, folder)).toString())
        .contains("cannot open Packages database");
  }

  @Test
  void queriesDnf5WithoutASeparator(@TempDir Path folder) throws IOException, InterruptedException {
    program(
        folder,
        "rpm",
        "case \"$*\" in *' rpm') exit 0 ;; -qa*|*' vim') echo vim; exit 0 ;; esac; exit 1");
    program(
        folder,
        "dnf",
        """
        for a; do [ "$a" != -- ] || { echo 'Unknown argument "--" for command' >&2; exit 2; }; done
        echo vim\
        """);
    Command question =
        packages.module().probe(packages.read("name: ['vi*', vim-9.0]")).questions().getFirst();

    assertThat(PackageManager.parse(List.of("vi*", "vim-9.0"), run(question, folder)))
        .isEqualTo(
            Reading.of(
                new Found.Other(
                    PackageManager.DNF,
                    Map.of("vi*", Installation.INSTALLED, "vim-9.0", Installation.INSTALLED))));
  }

  @Test
  void rejectsANameThatWouldBeAnOption() {
    assertThatThrownBy(() -> packages.read("name: [curl, --nogpgcheck]"))
        .hasMessageContaining("must have names of packages");
  }

  private static void program(Path folder, String name, String script) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private static Exec.Exited run(Command question, Path programs)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(question.words());
    words.set(2, words.get(2).replace("/etc/debian_version", "/nonexistent"));
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().put("PATH", programs + ":/usr/bin:/bin");
    Process process = builder.start();
    String out = new String(process.getInputStream().readAllBytes(), UTF_8);
    String err = new String(process.getErrorStream().readAllBytes(), UTF_8);
    return Exec.Exited.of(process.waitFor(), out, err);
  }

  @Test
  void updatesTheListsOfApkBeforeItComparesVersions() {
    ModuleHarness.of(new PackageModule())
        .withReadOnly("/bin/sh")
        .plan(
            "{name: curl, state: latest, update_cache: true}",
            new Found.Other(PackageManager.APK, Map.of("curl", Installation.INSTALLED)))
        .acts(
            Plan.CheckVerdict.CHANGES,
            "packages: as they are -> latest\n  run apk update\n  run apk add --upgrade -- curl\n");
  }

  @Test
  void removesUnneededPackagesWithoutAName() {
    packages
        .plan(
            "autoremove: true",
            new Found.Other(
                PackageManager.DNF, Map.of("unneeded packages", Installation.INSTALLED)))
        .needs("unneeded packages: installed -> absent\n  run dnf -y autoremove\n");
  }
}
