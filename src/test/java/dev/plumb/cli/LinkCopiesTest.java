package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.plumb.Needs;
import dev.plumb.builtin.cluster.etcd.EtcdMemberModule;
import dev.plumb.protect.validate.FutureHost;
import dev.plumb.remote.ShellScript;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cp of uutils changes the mode of what a copied link leads to, so it must get no link. */
class LinkCopiesTest extends TeamFixture {

  private final Project shell;

  LinkCopiesTest(@TempDir Path top) throws IOException {
    super(top);
    shell = new Project(top.resolve("h"));
    shell.program(
        "bin/cp",
        onHost(
                """
                #!/bin/sh
                eval "last=\\${$#}"
                case $1 in -*L*) ;; *)
                  for word; do case $word in -* | "$last") ;; *) find "$word" -type l >>~links ;; esac; done
                esac
                exec /bin/cp "$@"
                """)
            .getBytes(StandardCharsets.UTF_8));
    shell.write("links", "");
    shell.variables.put("PATH", onHost("~bin:/usr/bin:/bin:/usr/sbin:/sbin"));
    shell.launcher.add("env");
  }

  @Test
  void makesTheLinksOfAView() {
    Needs.mounts();
    String mount = ShellScript.of(FutureHost.class, "view-mount.sh").text();

    shell.plumb(
        "unshare",
        "--mount",
        "--propagation",
        "private",
        "--pid",
        "--fork",
        "sh",
        "-c",
        mount,
        "sh",
        "echo seen | cat /dev/stdin");

    assumeFalse(shell.output().startsWith("mount:"), "needs an overlay over /");
    assertThat(shell.output()).endsWith("seen\n");
    assertThat(shell.file("links")).isEmptyFile();
  }

  @Test
  void copiesATreeWithItsLinksModesAndTimes() {
    sh(
        "mkdir -p ~data/a/plain; cd ~data; touch .hidden 'a/-x y' a/plain/file; ln -s ../.hidden a/link; ln -s gone ..dead; chmod 750 a; touch -d 2001-01-01 a .hidden");
    String copy = ShellScript.of(EtcdMemberModule.class, "round-builder-copy.sh").text();

    assertThat(shell.plumb("sh", "-c", copy, "sh", onHost("~data"))).as(shell::output).isZero();

    sh(
        "list() { find \"$1\" -type l -printf '%P %l\\n' -o -printf '%P %y %m %u %Ts\\n' | sort; }; list ~data >~listed; list ~data.saved-*/data | diff ~listed -");
    assertThat(shell.file("links")).isEmptyFile();
  }
}
