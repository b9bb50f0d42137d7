package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Modules on a host on which an earlier change was made only in part. */
@OnTheLab
@NewHosts("node1")
class UnfinishedChangesLabTest {

  private static final String HOST = "node1";

  @TempDir Path folder;

  private void repairs(String task) {
    LabHosts.check(folder, HOST, task).endedWith(2);
    LabHosts.apply(folder, HOST, task).endedWith(0);
    LabHosts.check(folder, HOST, task).endedWith(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"path: /bin/true", "path: /bin/true, state: present", "state: auto"})
  void restoresTheLinkOfAnAlternative(String arguments) {
    output(
        HOST,
        "update-alternatives --install /usr/bin/unfinished unfinished /bin/true 50"
            + " && rm /usr/bin/unfinished");

    repairs("- alternatives: {name: unfinished, " + arguments + "}");

    assertThat(output(HOST, "test -x /usr/bin/unfinished && echo found")).contains("found");
  }

  @Test
  @Tag("gate")
  void stopsAServiceWhoseUnitFileIsGone() {
    output(
        HOST,
        "cd /etc/systemd/system; printf '[Service]\\nExecStart=/bin/sleep infinity\\n' >gone.service"
            + " && systemctl start gone && rm gone.service && systemctl daemon-reload");

    LabHosts.apply(folder, HOST, "- service: {name: gone, state: stopped}").endedWith(0);

    output(HOST, "! systemctl is-active gone");
  }

  @Test
  void repeatsAFailedUpdateOfThePackageLists() {
    String task =
        "- apt_repository: {repo: 'deb [trusted=yes] copy:/srv/unfinished/apt ./', filename:"
            + " unfinished}";
    LabHosts.apply(folder, HOST, task).endedWith(3);
    output(HOST, "mkdir -p /srv/unfinished/apt && : >/srv/unfinished/apt/Packages");

    repairs(task);
  }

  @Test
  @Tag("long")
  void completesAVirtualEnvironment() {
    LabHosts.apply(folder, HOST, "- apt: {name: python3-venv, update_cache: true}").endedWith(0);
    output(
        HOST,
        "python3 -m venv --without-pip /srv/unfinished/venv"
            + " && cd /srv/unfinished/venv/lib/*/site-packages"
            + " && python3 -m zipfile -e /usr/share/python-wheels/pip-*.whl .");

    repairs(
        "- pip: {name: pip, virtualenv: /srv/unfinished/venv, virtualenv_command: python3 -m venv}");
  }
}
