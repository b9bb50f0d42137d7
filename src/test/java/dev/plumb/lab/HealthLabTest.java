package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Services that run but do not work, and daemons that look like jobs, with the real programs. */
@OnTheLab
@NewHosts("node0")
@Tag("long")
class HealthLabTest {

  private static final String HOST = "node0";
  private static final String QUIET = "Service";

  @TempDir Path folder;

  @BeforeEach
  void prepare() {
    output(
        HOST,
        """
        set -e; mkdir /srv/health; command -v docker || exit 0
        systemctl start docker; root=$(mktemp -d); mkdir $root/bin; cp /bin/busybox $root/bin; chroot $root /bin/busybox --install -s /bin
        tar -C $root -c bin | docker import - health; rm -r $root
        """);
  }

  private String safely(int status, String tasks) {
    return LabHosts.apply(folder, HOST, tasks, "--safe").endedWith(status).out();
  }

  private static String write(String path, String content) {
    return "- copy: {dest: %s, content: \"%s\\n\"}\n".formatted(path, content);
  }

  private static void container(String content, String options, String status) {
    output(
        HOST,
        """
        echo %s >/srv/health/settings
        docker run -d --name shop --network none -v /srv/health:/data --stop-timeout 0 --health-cmd 'grep good /data/settings || { echo no luck; exit 1; }' %s health sleep 1d
        timeout 60 sh -c 'until docker inspect -f {{.State.Health.Status}} shop | grep -x %s; do sleep 1; done'
        """
            .formatted(content, options, status));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "- command: docker restart shop"})
  @NewHosts(
      value = "node0",
      packages = {"docker.io", "busybox-static"})
  void takesBackWhatMakesAContainerUnhealthy(String restart) {
    container("good", "--health-interval 4s --health-retries 3", "healthy");

    assertThat(safely(3, write("/srv/health/settings", "bad") + restart))
        .contains(
            "container shop on node0 ran before the run, and is unhealthy.",
            "The health check has ended with status 1. no luck",
            "container shop on node0 went down, and runs again.");
  }

  @ParameterizedTest
  @CsvSource({
    "bad, --health-interval 1s --health-retries 1, unhealthy",
    "good, --health-interval 2s, healthy",
    "good, --health-interval 1h, starting"
  })
  @NewHosts(
      value = "node0",
      packages = {"docker.io", "busybox-static"})
  void acceptsTheRestartOfAContainerThatIsAsWellAsBefore(
      String content, String options, String status) {
    container(content, options, status);

    assertThat(safely(0, "- command: docker restart shop")).doesNotContain(QUIET);
  }

  @Test
  @NewHosts(
      value = "node0",
      packages = {"docker.io", "busybox-static"})
  @Tag("gate")
  void findsAContainerOfADockerdWithAnotherPidFile() {
    container("good", "--health-interval 1s", "healthy");
    output(HOST, "mv /run/docker.pid /run/docker.other");
    try {
      assertThat(safely(3, write("/srv/health/settings", "bad"))).contains("is unhealthy");
    } finally {
      output(HOST, "mv /run/docker.other /run/docker.pid");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"systemctl restart shop", "docker restart shop"})
  @NewHosts(
      value = "node0",
      packages = {"docker.io", "busybox-static"})
  void acceptsAWorkerThatEndsNormallyEveryFewSeconds(String restart) {
    output(
        HOST,
        """
        printf '[Service]\\nExecStart=/bin/sleep 3\\nRestart=always\\n' >/run/systemd/system/shop.service
        systemctl daemon-reload; systemctl start shop
        docker run -d --name shop --network none --restart always --stop-timeout 0 health sleep 3; sleep 5
        """);

    assertThat(safely(0, "- command: " + restart)).doesNotContain(QUIET);
  }

  @ParameterizedTest
  @CsvSource({
    "shop, shop.timer, [Timer]\\nOnBootSec=1",
    "shop, shop.timer, [Timer]\\nOnCalendar=daily",
    "shop@a, shop@a.socket, [Socket]\\nListenStream=/run/shop.sock"
  })
  void takesBackTheFailureOfADaemonWithATrigger(String unit, String trigger, String text) {
    output(
        HOST,
        """
        cd /run/systemd/system; echo 'exec sleep 1d' >/srv/health/run; printf '%s\\n' >%s
        printf '[Service]\\nExecStart=/bin/sh /srv/health/run\\n' >%s.service
        systemctl daemon-reload; systemctl start %2$s; systemctl start %3$s
        """
            .formatted(text, trigger, unit));
    String tasks =
        write("/srv/health/run", "sleep 2; exit 1")
            + "- service: {name: %s, state: restarted}".formatted(unit);

    assertThat(safely(3, tasks)).contains(unit + ".service on node0 went down, and runs again.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"service: {name: nginx, state: reloaded}", "command: nginx -s reload"})
  @NewHosts(value = "node0", packages = "nginx-light")
  @Tag("gate")
  void takesBackWhatNginxRejects(String reload) {
    String site = "/etc/nginx/conf.d/shop.conf";
    output(HOST, "echo 'server { listen 8392; }' >" + site + "; systemctl restart nginx; sleep 1");

    assertThat(safely(3, write(site, "server { listen 127.0.0.1:8392; }") + "- " + reload))
        .contains(
            "nginx.service on node0 ran before the run, and has rejected a reload",
            "bind() to 127.0.0.1:8392 failed",
            "nginx.service on node0 rejected its reload, and has its former settings.");

    // The connection keeps a worker of the former configuration.
    output(
        HOST,
        "systemd-run -u shop-client bash -c 'exec 3<>/dev/tcp/127.0.0.1/8392; echo GET / HTTP/1.1 >&3; sleep 50'");
    assertThat(safely(0, write(site, "server { listen 8392; listen 8393; }") + "- " + reload))
        .doesNotContain(QUIET);
    assertThat(output(HOST, "ps -C nginx -o args")).contains("is shutting down");
  }

  @ParameterizedTest
  @CsvSource({
    "'events {} typo;', docker exec shop nginx -c /data/nginx.conf -s reload, true",
    "'events { worker_connections 9; }', docker exec shop lacking -s reload, false",
    "'events { worker_connections 9; }', docker exec -it shop nginx -s reload, false",
    "'events { worker_connections 9; }', docker exec shop nginx -s reload, false"
  })
  @NewHosts(
      value = "node0",
      packages = {"docker.io", "busybox-static", "nginx-light"})
  void undoesAFailedReloadOfAContainerOnlyIfItsFilesAreWrong(
      String text, String reload, boolean isWrong) {
    output(
        HOST,
        """
        echo 'events {}' >/srv/health/nginx.conf
        docker run -d --name shop --network none -v /srv/health:/data $(for each in /usr /lib /lib64 /etc/passwd /etc/group; do echo -v $each:$each:ro; done) \\
          --tmpfs /run --stop-timeout 0 health /usr/sbin/nginx -c /data/nginx.conf -g 'daemon off;'
        timeout 60 sh -c 'until docker top shop | grep worker; do sleep 1; done'
        """);

    String out =
        safely(
            3,
            "- command: touch /run/built\n"
                + write("/srv/health/nginx.conf", text)
                + "- command: "
                + reload);

    assertThat(output(HOST, "cat /srv/health/nginx.conf"))
        .as(out)
        .isEqualTo(isWrong ? "events {}" : text);
    assertThat(out.contains("nginx -t: unknown directive \"typo\"")).as(out).isEqualTo(isWrong);
    assertThat(
            out.contains(
                "container shop on node0 rejected its reload, and has its former settings."))
        .as(out)
        .isEqualTo(isWrong);
  }

  @Test
  @NewHosts(value = "node0", packages = "nginx-light")
  void blamesThePackageThatHasBroughtAService() {
    output(HOST, "apt-get -qqy purge 'apache2*'; systemctl restart nginx");
    String tasks = "- {name: php, apt: {name: libapache2-mod-php, install_recommends: true}}\n";
    try {
      assertThat(
              LabHosts.apply(folder, HOST, tasks + write("/srv/health/last", "a"))
                  .endedWith(0)
                  .out())
          .containsPattern("These have installed packages:\\n +php \\S+\\n +Its log");
    } finally {
      output(HOST, "apt-get -qqy purge 'apache2*'");
    }
  }

  @Test
  @NewHosts(value = "node0", packages = "haproxy")
  void takesBackWhatHaproxyRejects() {
    output(HOST, "systemctl restart haproxy");
    String reload = "- service: {name: haproxy, state: reloaded}";
    String listener =
        "- blockinfile: {path: /etc/haproxy/haproxy.cfg, block: \"frontend shop\\n bind :22\"}\n";

    assertThat(safely(3, listener + reload))
        .contains(
            "has rejected a reload",
            "haproxy.service on node0 rejected its reload, and has its former settings.");
    assertThat(safely(0, reload)).doesNotContain(QUIET);
  }

  @ParameterizedTest
  @CsvSource({
    "pg_hba.conf, host all all, 3",
    "postgresql.conf, work_mem = lots, 3",
    "postgresql.conf, shared_buffers = 64MB, 0"
  })
  @NewHosts(value = "node0", packages = "postgresql")
  void judgesAReloadOfPostgresql(String file, String line, int status) {
    String path = output(HOST, "systemctl restart postgresql; ls /etc/postgresql/*/main/" + file);
    String tasks =
        "- lineinfile: {path: %s, line: %s}\n- service: {name: postgresql, state: reloaded}"
            .formatted(path, line);

    // A safe apply would ask the validator first.
    String out = LabHosts.apply(folder, HOST, tasks, "--undo-on-failure").endedWith(status).out();

    assertThat(
            out.contains(
                "-main.service on node0 rejected its reload, and has its former settings."))
        .as(out)
        .isEqualTo(status == 3);
    output(HOST, "sed -i '/^%s$/d' %s".formatted(line, path));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ExecStart=/bin/sleep 1d",
        "Type=oneshot\\nRemainAfterExit=yes\\nExecStart=/bin/true"
      })
  @Tag("gate")
  void takesBackWhatFailsExecReload(String start) {
    output(
        HOST,
        """
        printf '[Service]\\n%s\\nExecReload=/bin/grep good /srv/health/settings\\n' >/run/systemd/system/shop.service
        echo good >/srv/health/settings; systemctl daemon-reload; systemctl start shop
        """
            .formatted(start));
    String process = output(HOST, "systemctl show -P InvocationID shop");

    assertThat(
            safely(
                3, write("/srv/health/settings", "bad") + "- shell: systemctl reload shop || true"))
        .contains(
            "has rejected a reload",
            "shop.service on node0 rejected its reload, and has its former settings.");
    assertThat(output(HOST, "systemctl show -P InvocationID shop")).isEqualTo(process);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{systemd: {name: shop, state: restarted, scope: user}, become: true, become_user: deploy}",
        "shell: runuser -u deploy -- env XDG_RUNTIME_DIR=/run/user/$(id -u deploy) systemctl --user restart shop"
      })
  @NewHosts(
      value = "node0",
      packages = {"libpam-systemd", "dbus-user-session"})
  void takesBackTheFailureOfAUsersUnit(String restart) {
    String manager = "systemctl --user -M deploy@ ";
    output(
        HOST,
        """
        echo 'exec sleep 1d' >/srv/health/run; loginctl enable-linger deploy; systemctl start user@$(id -u deploy)
        printf '[Service]\\nExecStart=/bin/sh /srv/health/run\\n' >/etc/systemd/user/shop.service
        %s daemon-reload; %<s start shop
        """
            .formatted(manager));
    try {
      assertThat(
              safely(3, write("/srv/health/run", "echo no luck; sleep 2; exit 1") + "- " + restart))
          .contains(
              "shop.service of deploy on node0 ran before the run, and has failed (exit status 1).",
              "shop.service of deploy on node0 went down, and runs again.");
      assertThat(safely(0, "- " + restart)).doesNotContain(QUIET);
      assertThat(
              safely(
                  0,
                  "- " + restart.replaceFirst("restarted", "stopped").replace("restart", "stop")))
          .doesNotContain(QUIET);
    } finally {
      output(
          HOST,
          "rm /etc/systemd/user/shop.service; loginctl disable-linger deploy; systemctl stop user@$(id -u deploy)");
    }
  }
}
