package dev.plumb.project.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MisspellingTest {

  @ParameterizedTest
  @CsvSource({
    "wbe, web",
    "prd, prod",
    "databese, database",
    "webserver, webservers",
    "webservres, webservers",
    "db, dbservers",
    "db-servers, db_servers",
    "eu_prodcution, eu_production",
    "stage, staging",
    "config, configure",
    "wbe1, web1",
    "db1.example.com, db1"
  })
  void findsTheNameThatWasMeant(String given, String known) {
    assertThat(Misspelling.of(given, List.of("all", known), false)).contains(known);
  }

  @ParameterizedTest
  @CsvSource({
    "web1, web2",
    "web1, web10",
    "web, web1",
    "db, lb",
    "dbservers, lbservers",
    "apiservers, appservers",
    "dc_east, dc_west",
    "eu_web, us_web",
    "nodea, nodeb",
    "web-a, web-b",
    "web_canary, web",
    "web, web_canary",
    "install, uninstall",
    "internal, external",
    "mysql, mssql",
    "ftp, sftp",
    "db.eu.example.com, db.us.example.com",
    "10.0.1.11, 10.0.11.1",
    "'', web"
  })
  void takesNoSiblingForAMistake(String given, String known) {
    assertThat(Misspelling.of(given, List.of(known), true)).isEmpty();
  }
}
