package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service that rejects its configuration can log one word of a passphrase. */
class QuotedSecretTest extends TeamFixture {

  QuotedSecretTest(@TempDir Path top) {
    super(top);
  }

  @Test
  void masksAWordOfASecretInALog() {
    at.write("passphrase", "correct zebrafish staple\n");
    sh("printf '#!/bin/sh\\necho unknown directive zebrafish; exit 1' >~journalctl");
    sh("chmod +x ~journalctl");
    declare(
        "{copy: {dest: ~app.conf, content: '${password(\"%s\")}'}}"
            .formatted(at.path("passphrase")),
        "{command: ~journalctl}");

    assertThat(plumb(3, "apply site.yml"))
        .contains("unknown directive")
        .doesNotContain("zebrafish");
  }
}
