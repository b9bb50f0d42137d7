package dev.plumb.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestartsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "systemctl daemon-reload && systemctl restart shop",
        "sudo -u shop pm2 reload all --update-env",
        "service shop restart >/dev/null 2>&1",
        "/etc/init.d/shop force-reload",
        "nginx -t && nginx -s reload",
        "cd /srv/build; bin/shopctl restart web",
        "kill -HUP $(cat /run/shop.pid)",
        "docker compose -f shop.yml restart web",
        "supervisorctl update; supervisorctl restart shop",
        "bash -c 'pm2 restart shop'",
        "touch /srv/shop/tmp/restart.txt"
      })
  void recognizesAMereRestart(String line) {
    assertThat(Restarts.isAllOf(line)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "./migrate && systemctl restart shop",
        "systemctl restart $(./migrate)",
        "shopctl restart --migrate",
        "shopctl migrate restart",
        "make restart",
        "./deploy.sh restart",
        "./manage.py reload fixtures",
        "echo restart",
        "echo 2 >version; systemctl reload shop",
        "docker compose run web restart",
        "systemctl stop shop",
        "kill 7",
        "psql -c 'alter sequence s restart'",
        "cd /srv"
      })
  void rejectsWhatMayDoMore(String line) {
    assertThat(Restarts.isAllOf(line)).isFalse();
  }
}
