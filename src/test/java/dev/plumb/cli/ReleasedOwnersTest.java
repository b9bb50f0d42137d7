package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pending handler and saved states with their owner, as a release has left them on a host. */
class ReleasedOwnersTest extends ReleasedHost {

  private static final Path BASE = Path.of("/tmp/plumb-released-owners");

  ReleasedOwnersTest(@TempDir Path top) throws IOException {
    super(top, "0.5.0/owners", BASE, "printf 4 >shop.conf");
  }

  @Test
  void runsThePendingHandlerOnceAndOnlyForItsOwner() {
    sh("umask 022; printf 1 >" + BASE + "/blog.conf");

    plumb(0, "apply site.yml -i blog.ini -e workers=1");
    plumb(0, "apply site.yml -i shop.ini -e workers=4");
    plumb(0, "apply site.yml -i shop.ini -e workers=4");

    assertThat(BASE.resolve("blog.starts")).doesNotExist();
    assertThat(BASE.resolve("shop.starts")).hasContent("4 4");
  }

  @Test
  void undoesTheRunsWithTheirVariables() {
    Needs.root();
    // An undo repeats an undeclared command only if it is a restart.
    sh(
        """
        printf '#!/bin/sh\\necho $2 $(cat $0.conf) >>$0.starts' >%s/shop; chmod +x %<s/shop
        sed -i 's/shell: .*/command: "${base} restart ${workers}"}/' site.yml
        """
            .formatted(BASE));

    plumb(6, "undo last -i blog.ini");
    plumb(0, "undo 20261231-133503-689 -i shop.ini");
    plumb(0, "undo 20261231-133501-281 -i shop.ini");

    assertThat(BASE.resolve("shop.conf")).hasContent("2");
    assertThat(BASE.resolve("shop.starts")).content().endsWith("3 2\n");
  }
}
