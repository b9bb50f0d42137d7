package dev.plumb.builtin.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.internal.Rounds;
import dev.plumb.module.internal.WebAnswers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebServersTest {

  private static List<String> sites(String http, Map<String, String> others) {
    Map<String, String> files = new HashMap<>(others);
    files.put(
        "/etc/nginx/nginx.conf", "events {} http { %s }".formatted(http.replace("\\n", "\n")));
    return NginxSettings.of(
            "/etc/nginx/nginx.conf",
            pattern -> Optional.of(Stream.ofNullable(files.get(pattern)).toList()))
        .sites()
        .stream()
        .map(site ->
            site.name()
                + ":"
                + site.port()
                + (site.hasTls() ? "s" : "")
                + new TreeMap<>(site.paths()))
        .sorted()
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          server { location /api/stream { return 204; } listen 81; }                 | :81{/=1}
          server { location /mail { } server_name a.test; listen [::]:81 ssl; }      | a.test:81s{/=1}
          server { listen 81; server_name *.shop.test shop.test; }                   | shop.test:81{/=1}
          server { listen 81; server_name .shop.test; }                              | shop.test:81{/=1}
          server { listen 81; server_name *.shop.test; }                             | www.shop.test:81{/=1}
          server { listen 81; server_name "Shop.test"; }                             | shop.test:81{/=1}
          server { listen 81; server_name\\n my_shop.test; }                         | my_shop.test:81{/=1}
          server { listen 81; server_name _ ~^a$ $hostname; }                        | :81{/=1}
          server { server_name a.test; }                                             | a.test:8000{/=1} a.test:80{/=1}
          server { listen 127.0.0.1; listen unix:/run/a; listen 443 quic; }          | :80{/=1}
          server { return 200 "}; listen 82; #"; # listen 83; {\\n listen 81; }      | :81{/=1}
          server { set $a ${b}c; access_by_lua_block { t = {"a"} } listen 81; }      | :81{/=1}
          server { listen 81; location ^~ /api/ { proxy_pass http://127.0.0.1:9; } } | :81{/=1, /api/=1}
          server { listen 81; location = /auth { internal; proxy_pass http://a; } }  | :81{/=1}
          upstream a { server b weight=2; server c; } server { listen 81; location / { proxy_pass http://a/x; } } | :81{/=9}
          upstream a { server b; server c; } server { listen 81; location @app { proxy_pass http://a; } }         | :81{/=6}
          include nginx.conf; include sites/*;                                       | b.test:81{/=1}
          """)
  void readsTheSitesOfNginx(String http, String expected) {
    Map<String, String> others =
        Map.of(
            "/etc/nginx/sites/*",
            "server { include /opt/ports; server_name b.test; }",
            "/opt/ports",
            "listen 81;");

    assertThat(String.join(" ", sites(http, others))).isEqualTo(expected);
  }

  @Test
  void readsTheVirtualHostsOfApache() {
    WebServer apache =
        WebServers.parse(
                """
                server apache2 /proc/1/root seen own
                vhost VirtualHost configuration:
                vhost *:80                   is a NameVirtualHost
                vhost          default server blog.test (/etc/apache2/a.conf:1)
                vhost          port 80 namevhost blog.test (/etc/apache2/a.conf:1)
                vhost          port 80 namevhost shop.test (/etc/apache2/b.conf:1)
                vhost                  alias www.shop.test
                vhost *:443                  shop.test (/etc/apache2/b.conf:9)
                socket 80 127.0.0.1
                socket 443 127.0.0.1
                """)
            .all()
            .getFirst();

    assertThat(apache.settings(Map.of()).sites())
        .extracting(site -> site.name() + ":" + site.port())
        .containsExactly(":80", "blog.test:80", "shop.test:80", ":443", "shop.test:443");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /login                       | 500
          http://shop.test/login       | 500
          https://shop.test/           | 502
          https://login.example.org/   | 302
          http://shop.test:81/login    | 302
          //other.test/login           | 302
          /back                        | 302
          mailto:ann@shop.test         | 302
          not a URL                    | 302
          """)
  void followsARedirectOnlyAmongTheSitesOfTheHost(String location, String answer) {
    Visit plain = new Visit(false, "shop.test", 80, "127.0.0.1", "/", 1, "nginx");
    Visit secure = new Visit(true, "shop.test", 443, "127.0.0.1", "/", 1, "nginx");

    Rounds<WebAnswers> state =
        new SiteVisits(
                List.of(plain, secure), new WebAnswers(List.of(), Set.of(), Set.of(), Set.of()))
            .after(
                Map.of(
                    plain,
                    new SiteVisits.Reply("302", location),
                    secure,
                    new SiteVisits.Reply("502", ""),
                    plain.of("/login"),
                    new SiteVisits.Reply("500", ""),
                    plain.of("/back"),
                    new SiteVisits.Reply("302", "/")));

    assertThat(state.next()).isEmpty();
    assertThat(state.found().sites().getFirst().answer()).isEqualTo(answer);
  }
}
