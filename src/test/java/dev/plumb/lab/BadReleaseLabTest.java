package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an apply without settings notices of a release. */
@OnTheLab
class BadReleaseLabTest {

  private static final String RELEASE =
      """
      - copy: {dest: /srv/shop, content: "%s"}
      - service: {name: shop, state: restarted}
      """;

  @TempDir Path project;

  private String apply(int status, String hosts, String tasks) throws IOException {
    Files.writeString(
        project.resolve("site.yml"),
        """
        - hosts: all
          serial: 1
          gather_facts: false
          handlers: [{name: reload, service: {name: nginx, state: reloaded}}]
          tasks:
        """
            + tasks.indent(4));
    String inventory = LabHosts.inventory().toString();
    return LabHosts.launch(project, "apply", "site.yml", "-i", inventory, "--limit", hosts)
        .endedWith(status)
        .out();
  }

  private String site(int status, int port, int answer) throws IOException {
    return apply(
        status,
        "node0",
        """
        - copy: {dest: /etc/nginx/conf.d/shop.conf, content: "server { listen %d; server_name shop.test; return %d; }"}
          notify: reload
        """
            .formatted(port, answer));
  }

  private List<String> answers(String user, String... except) throws IOException {
    return apply(
            0,
            "node0",
            """
            - {web_health: {except: [%s]}, register: web, become: true, become_user: %s}
            - debug: {msg: "site ${item.port} ${item.name?has_content?then(item.name, '-')} ${item.program} ${item.answer}"}
              loop: ${web.sites}
            """
                .formatted(String.join(", ", except), user))
        .lines()
        .filter(line -> line.startsWith("    site "))
        .map(line -> line.substring("    site ".length()))
        .toList();
  }

  @Test
  @NewHosts(value = "node0", packages = "nginx-light")
  void undoesABrokenSiteAndOnlyWarnsOfAMoveOrMaintenance() throws IOException {
    output("node0", "systemctl start nginx");
    assertThat(site(0, 80, 200)).doesNotContain("Warning");

    assertThat(site(3, 80, 500))
        .contains("nginx answers GET / with 500", "works again")
        .doesNotContain("Site may not work");
    output("node0", "curl -fH 'Host: shop.test' 127.0.0.1");

    assertThat(site(0, 81, 200)).contains("shop.test, port 80: nginx no longer serves it");
    assertThat(site(0, 81, 503)).contains("with 503. Before the run, the answer was 200.");
  }

  @Test
  @NewHosts(value = "node0", packages = "nginx-light")
  void undoesAReleaseWithoutItsPageAndARedirectLoop() throws IOException {
    output(
        "node0",
        """
        set -e; mkdir /srv/1 /srv/2; echo shop >/srv/1/index.html; ln -s 1 /srv/current
        echo 'server { listen 81; root /srv/current; }' >/etc/nginx/conf.d/files.conf; systemctl restart nginx
        """);
    String link = "- file: {path: /srv/%s, src: '2', state: link}\n";

    assertThat(apply(3, "node0", link.formatted("current"))).contains("with 403", "works again");
    assertThat(
            apply(
                3,
                "node0",
                """
                - copy: {dest: /etc/nginx/conf.d/files.conf, content: 'server { listen 81; return 301 /; }'}
                  notify: reload
                """))
        .contains("a redirect to the same address", "works again");

    assertThat(apply(0, "node0", link.formatted("other") + "- command: rm /srv/1/index.html"))
        .contains("with 403. Before the run, the answer was 200.");
  }

  @Test
  @NewHosts(value = "node0", packages = "nginx-light")
  void sparesASiteThatIsClosedOnPurposeOrBehindAProxy() throws IOException {
    output(
        "node0",
        """
        set -e; mkdir /srv/1 /srv/2; echo shop | tee /srv/1/index.html >/srv/2/index.html; ln -s 1 /srv/current
        echo 'server { listen 81; server_name shop.test; root /srv/current; if (-f /srv/closed) { return 403; } }' >/etc/nginx/conf.d/files.conf
        systemctl restart nginx; echo '192.0.2.1 shop.test' >>/etc/hosts
        """);
    String redirect =
        """
        - copy: {dest: /etc/nginx/conf.d/files.conf, content: 'server { listen 81; server_name shop.test; return %s; }'}
          notify: reload
        """;

    assertThat(
            apply(
                0,
                "node0",
                "- file: {path: /srv/current, src: '2', state: link}\n- copy: {dest: /srv/closed, content: ''}"))
        .contains("with 403. Before the run, the answer was 200.");
    output("node0", "rm /srv/closed");
    assertThat(apply(0, "node0", "- file: {path: /srv/current/index.html, state: absent}"))
        .contains("with 403. Before the run, the answer was 200.");
    assertThat(apply(0, "node0", redirect.formatted("301 /")).replaceAll("\\s+", " "))
        .contains("a loop unless a proxy is in front");

    apply(0, "node0", redirect.formatted("200"));
    output(
        "node0",
        "sed 's/192.0.2.1/%s/' /etc/hosts >/run/hosts; cat /run/hosts >/etc/hosts"
            .formatted(LabHosts.address("node0")));
    assertThat(apply(3, "node0", redirect.formatted("301 /"))).contains("works again");
  }

  @Test
  @NewHosts(
      value = "node0",
      packages = {"nginx-light", "libnginx-mod-stream", "haproxy"})
  void sparesABalancerThatIsClosedAtItsSocket() throws IOException {
    output(
        "node0",
        """
        set -e; systemctl start nginx
        printf '%s\\n' global 'stats socket ipv4@127.0.0.1:84 level admin' 'listen shop' 'mode http' 'bind :83' 'server a 127.0.0.1:80' >/etc/haproxy/haproxy.cfg
        systemctl restart haproxy
        """);
    String tasks =
        """
        - lineinfile: {path: /etc/haproxy/FILE, line: timeout client 9s, create: true}
        - service: {name: haproxy, state: restarted}
        - shell: {cmd: 'exec 3<>/dev/tcp/127.0.0.1/84; echo disable server shop/a >&3; cat <&3', executable: /bin/bash}
        """;

    for (String file : List.of("errors/closed.http", "haproxy.cfg")) {
      // systemd refuses the sixth start within ten seconds.
      output("node0", "systemctl reset-failed haproxy; systemctl restart haproxy");
      assertThat(apply(0, "node0", tasks.replace("FILE", file))).contains("Site may not work");
    }
  }

  private String balancer(int status, String lines) throws IOException {
    return apply(
        status,
        "node0",
        """
        - copy: {dest: /etc/haproxy/haproxy.cfg, content: "listen shop\\n mode http\\n retries 0\\n bind :83\\n %s\\n"}
        - service: {name: haproxy, state: restarted}
        """
            .formatted(lines));
  }

  @Test
  @NewHosts(
      value = "node0",
      packages = {"nginx-light", "libnginx-mod-stream", "haproxy"})
  void undoesABalancerThatLosesItsServersUnlessItDisablesThem() throws IOException {
    output("node0", "systemctl start nginx");
    balancer(0, "server a 127.0.0.1:80");

    assertThat(balancer(3, "server a 127.0.0.1:81"))
        .contains("no server is available", "works again");

    assertThat(balancer(0, "server a 127.0.0.1:80 disabled")).contains("Site may not work");
  }

  @Test
  @NewHosts(
      value = "node0",
      packages = {"nginx-light", "libnginx-mod-stream", "haproxy"})
  void asksOnlyThePortsOfHttp() throws IOException {
    output(
        "node0",
        """
        set -e; cd /etc/nginx
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=a -keyout key -out cert 2>/dev/null
        echo 'stream { server { listen 7001; proxy_pass 127.0.0.1:7000; } }' >>nginx.conf
        echo 'server { listen 127.0.0.2:81; return 302 http://127.0.0.1:7000; } server { listen 7002 proxy_protocol; }' >conf.d/a.conf
        echo 'server { listen 82 ssl; server_name a.test; ssl_certificate cert; ssl_certificate_key key; return 204; }' >conf.d/b.conf
        printf 'frontend web\\n bind :83\\nlisten db\\n bind :7003\\n mode tcp\\n server a 127.0.0.1:7000\\n' >>/etc/haproxy/haproxy.cfg
        systemd-run -q -u other python3 -c 'import socket; socket.create_server(("", 7000)).accept()' nginx
        systemd-run -q python3 -m http.server -d /srv 84
        systemctl restart nginx haproxy
        until ss -ltn | grep -q ':84 ' && ss -ltn | grep -q :7000; do sleep 0.1; done
        """);
    String[] all = {
      "80 - nginx 200",
      "81 - nginx 302",
      "82 a.test nginx 204",
      "83 - haproxy 503",
      "84 - http.server 200"
    };

    assertThat(answers("root")).containsExactlyInAnyOrder(all);
    assertThat(answers("nobody")).containsExactlyInAnyOrder(all);
    assertThat(answers("root", "81", "82", "83", "84")).containsExactly(all[0]);
    output("node0", "rm /usr/bin/curl");
    assertThat(answers("root")).containsExactlyInAnyOrder(all);
    output("node0", "systemctl is-active other");
  }

  @Test
  @NewHosts(
      value = "node0",
      packages = {"busybox-static", "docker.io", "logrotate", "nftables", "nginx-light"})
  void asksContainersAndNamesOneThatMountsAReplacedFile() throws IOException {
    output(
        "node0",
        """
        set -e; systemctl stop nginx; systemctl start docker; mkdir /srv/image; cd /srv/image
        cp /bin/busybox .; ln -s busybox httpd; echo old >index.html; tar -c . | docker import - shop
        docker run -d -p 9001:80 -v $PWD/index.html:/index.html --name shop shop /busybox httpd -f
        docker run -d -p 9002:8080 shop /httpd -f -p 8080
        docker run -d -p 9003:5432 shop /busybox nc -l -p 5432
        until curl -s 127.0.0.1:9001 && curl -s 127.0.0.1:9002; do sleep 0.1; done
        """);
    String page = "- copy: {dest: /srv/image/index.html, content: %s}\n";

    assertThat(answers("root"))
        .containsExactlyInAnyOrder("9001 - container 200", "9002 - httpd 200");
    assertThat(answers("nobody"))
        .containsExactlyInAnyOrder("9001 - container 200", "9002 - httpd 200");
    assertThat(apply(0, "node0", page.formatted("a") + "- command: docker restart -t 0 shop"))
        .doesNotContain("Warning");
    assertThat(apply(0, "node0", page.formatted("b")))
        .contains("The container shop on node0 mounts a path that was replaced");
  }

  @Test
  @NewHosts(value = "node0", packages = "nginx-light")
  void followsARedirectAndAsksAProxiedLocation() throws IOException {
    output("node0", "systemctl start nginx");
    String site =
        """
        - copy:
            dest: /etc/nginx/conf.d/shop.conf
            content: |
              server { location /stream { } location = / { return 302 /login; } location /login { return %d; }
                location /api/ { proxy_pass http://127.0.0.1:82; } listen 81; }
              server { listen 82; location /api/ { return %d; } }
          notify: reload
        """;
    apply(0, "node0", site.formatted(200, 200));

    assertThat(apply(3, "node0", site.formatted(500, 200)))
        .contains("answers GET /login with 500", "works again");
    assertThat(apply(3, "node0", site.formatted(200, 500)))
        .contains("port 81, /api/", "works again");
  }

  @Test
  @NewHosts(value = "node0", packages = "nginx-light")
  void undoesALostRouteAndAShownSourceButNoMoveToAnotherPath() throws IOException {
    output(
        "node0",
        """
        set -e; printf / >/srv/route; mkdir /srv/www; echo shop >/srv/www/index.html; echo '<?php 1;' >/srv/www/index.php
        printf '%s\\n' 'from http.server import *' 'class Page(BaseHTTPRequestHandler):' \\
          '  def do_GET(self): self.send_response(200 if self.path == open("/srv/route").read() else 404); self.end_headers()' \\
          'HTTPServer(("", 82), Page).serve_forever()' >/srv/shop.py
        systemd-run -q -u shop python3 /srv/shop.py; until curl -s 127.0.0.1:82; do sleep 0.1; done
        echo 'server { listen 81; location / { proxy_pass http://127.0.0.1:82; } }' >/etc/nginx/conf.d/shop.conf
        echo 'server { listen 83; root /srv/www; }' >/etc/nginx/conf.d/files.conf; systemctl restart nginx
        """);
    String move = "- copy: {dest: /srv/route, content: /shop/}\n";
    String edit =
        "- {replace: {path: /etc/nginx/conf.d/%s.conf, regexp: '%s', replace: '%s'}, notify: reload}\n";

    assertThat(apply(3, "node0", move))
        .contains("with 404. If the playbook means that", "works again");
    assertThat(apply(3, "node0", edit.formatted("files", "www;", "www; index index.php;")))
        .contains("shows the source of its PHP", "works again");
    assertThat(apply(0, "node0", move + edit.formatted("shop", "81;", "81; gzip on;")))
        .contains("Site may not work");
    apply(
        0,
        "node0",
        "- service: {name: shop, state: stopped}\n"
            + edit.formatted("files", "83;", "83; gzip on;"));
  }

  @Test
  @NewHosts(value = "node0", packages = "nginx-light")
  void undoesANewDeadProxyBesideAnUnrelatedStop() throws IOException {
    output(
        "node0",
        """
        set -e; systemd-run -q -u other sleep 1d
        echo 'server { listen 81; location / { return 200; } }' >/etc/nginx/conf.d/shop.conf; systemctl restart nginx
        """);

    apply(
        3,
        "node0",
        """
        - service: {name: other, state: stopped}
        - replace: {path: /etc/nginx/conf.d/shop.conf, regexp: return 200, replace: 'proxy_pass http://127.0.0.1:82'}
          notify: reload
        """);

    output("node0", "curl -f 127.0.0.1:81");
  }

  @Test
  @NewHosts(value = "node0", packages = "nginx-light")
  void sparesARemovedStaticSiteThatHasItsOwnErrorPage() throws IOException {
    output(
        "node0",
        """
        set -e; mkdir /srv/www; echo shop >/srv/www/index.html; echo gone >/srv/404.html
        echo 'server { listen 81; root /srv/www; error_page 404 /404.html; location = /404.html { root /srv; } }' >/etc/nginx/conf.d/files.conf
        systemctl restart nginx
        """);

    assertThat(apply(0, "node0", "- file: {path: /srv/www, state: absent}"))
        .contains("with 404. Before the run");
  }

  @Test
  @NewHosts(value = "node0", packages = "apache2")
  void asksEachVirtualHostOfApache() throws IOException {
    output(
        "node0",
        "sed -i 's/AllowOverride None/AllowOverride All/' /etc/apache2/apache2.conf; systemctl restart apache2");
    String site =
        """
        - copy:
            dest: /etc/apache2/sites-enabled/shop.conf
            content: "<VirtualHost *:80>\\nServerName shop.test\\nRedirect %d /\\n</VirtualHost>\\n"
        - service: {name: apache2, state: reloaded}
        """;
    apply(0, "node0", site.formatted(204));

    assertThat(apply(3, "node0", site.formatted(500)))
        .contains("shop.test, port 80", "works again");

    // The page leads to no service, and the command is a lasting change.
    assertThat(
            apply(
                3,
                "node0",
                """
                - copy: {dest: /etc/apache2/conf-enabled/pages.conf, content: "ServerTokens Prod\\n"}
                - copy: {dest: /var/www/html/.htaccess, content: Typo}
                - command: touch /srv/deployed
                - service: {name: apache2, state: reloaded}
                """))
        .contains("Working again");
  }

  @Test
  @NewHosts(
      value = {"node0", "node1"},
      packages = "nginx-light")
  void undoesTheOtherBackendIfABalancedSiteStaysBroken() throws IOException {
    for (String host : List.of("node0", "node1")) {
      output(
          host,
          """
          set -e; echo 200 >/srv/status
          printf '%s\\n' 'from http.server import *' 'class Page(BaseHTTPRequestHandler):' \\
            '  def do_GET(self): self.send_response(int(open("/srv/status").read())); self.end_headers()' \\
            'HTTPServer(("", 82), Page).serve_forever()' >/srv/shop.py
          systemd-run -q -u shop python3 /srv/shop.py; until curl -s 127.0.0.1:82; do sleep 0.1; done
          """);
    }
    output(
        "node0",
        "echo 'upstream shop { server %s:82; server 127.0.0.1:82; } server { listen 81; location / { proxy_pass http://shop; } }' >/etc/nginx/conf.d/shop.conf; systemctl restart nginx"
            .formatted(LabHosts.address("node1")));

    apply(3, "node1,node0", "- copy: {dest: /srv/status, content: '500'}");

    assertThat(List.of(output("node0", "cat /srv/status"), output("node1", "cat /srv/status")))
        .containsOnly("200");
  }

  @Test
  @NewHosts(
      value = "node0",
      packages = {"busybox-static", "docker.io", "logrotate", "nftables", "nginx-light"})
  void bringsBackTheRulesOfDockerAndFindsItsPortsWithoutAProxy() throws IOException {
    output(
        "node0",
        """
        set -e; systemctl stop nginx; mkdir /srv/image; cd /srv/image
        systemctl start docker; cp /bin/busybox .; echo shop >index.html; tar -c . | docker import - shop
         echo 'DOCKER_OPTS=--userland-proxy=false' >>/etc/default/docker
        systemctl restart docker; docker run -d --stop-timeout 0 -p 9001:80 shop /busybox httpd -f
        until curl -s 127.0.0.1:9001; do sleep 0.1; done; ! pgrep docker-proxy
        """);
    assertThat(answers("root")).containsExactly("9001 - container 200");

    assertThat(apply(0, "node0", "- command: nft flush ruleset"))
        .contains("Rules of docker deleted", "works again");

    assertThat(output("node0", "curl -s %s:9001".formatted(LabHosts.address("node0"))))
        .isEqualTo("shop");
  }

  private static void serve(String host) {
    output(
        host,
        """
        echo 'systemd-notify --ready; sleep 1d' >/srv/shop
        printf '[Service]\\nType=notify\\nNotifyAccess=all\\nExecStart=sh /srv/shop\\n' >/run/systemd/system/shop.service
        systemctl daemon-reload; systemctl start shop
        """);
  }

  @Test
  @NewHosts({"node1", "node2"})
  void keepsAReleaseThatDiesLateFromTheSecondHost() throws IOException {
    serve("node1");
    serve("node2");

    assertThat(
            apply(3, "node1,node2", RELEASE.formatted("systemd-notify --ready; sleep 7; exit 1")))
        .contains("Not attempted because other hosts failed: node2");
    output("node1", "systemctl is-active shop && grep 1d /srv/shop");
  }

  @Test
  @NewHosts("node2")
  void countsTheFailuresOfAUnitThatAnotherOneStartsAgain() throws IOException {
    serve("node2");
    output(
        "node2",
        "printf '[Path]\\nPathExists=/srv/shop\\n' >/run/systemd/system/shop.path; systemctl start shop.path");
    String tasks =
        RELEASE.formatted("systemd-notify --ready; sleep 4; touch /run/died; exit 1")
            + "- wait_for: {path: /run/died}\n";

    assertThat(apply(3, "node2", tasks)).contains("shop.service on node2 ran before the run");
    output("node2", "grep 1d /srv/shop");
  }

  @Test
  @NewHosts("node2")
  void namesANewServiceThatEndsUnlessItIsAJob() throws IOException {
    output(
        "node2",
        """
        cd /run/systemd/system; printf '[Service]\\nExecStart=sleep 3\\n' >shop.service
        printf '[Service]\\nType=oneshot\\nExecStart=true\\n' >job.service; systemctl daemon-reload
        """);

    assertThat(apply(0, "node2", "- command: systemctl start shop job"))
        .contains("shop.service on node2 has ended without an error")
        .doesNotContain("job.service");
  }
}
