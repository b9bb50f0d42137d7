package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pending handler and saved states with their owner, as a release has left them on a host. */
class ReleasedOwnersTest extends TeamFixture {

  private static final Path SAMPLE =
      Path.of("src/test/resources/released/0.5.0/owners").toAbsolutePath();
  private static final Path BASE = Path.of("/tmp/plumb-released-owners");

  /** The sample names its paths, so tests of other checkouts use the same. */
  private final FileChannel lock;

  ReleasedOwnersTest(@TempDir Path top) throws IOException {
    super(top);
    lock =
        FileChannel.open(
            Path.of(BASE + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  @BeforeEach
  void unpack() throws IOException {
    lock.lock();
    sh(
        "mkdir -p ~state %s; find %<s -mindepth 1 -maxdepth 1 -exec mv -t ~state {} +"
            .formatted(STATE));
    sh("cp %s/* .; tar -xpf %<s.tar --no-overwrite-dir -C %s".formatted(SAMPLE, STATE));
    sh("rm -rf %s; umask 022; mkdir %<s; printf 4 >%<s/shop.conf".formatted(BASE));
    commit();
  }

  @AfterEach
  void restoreTheState() throws IOException {
    try (lock) {
      sh(
          "test -d ~state; rm -rf %s %s/*; find ~state -mindepth 1 -maxdepth 1 -exec mv -t %<s {} +"
              .formatted(BASE, STATE));
    }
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

    plumb(6, "undo last -i blog.ini");
    plumb(0, "undo 20261231-133503-689 -i shop.ini");
    plumb(0, "undo 20261231-133501-281 -i shop.ini");

    assertThat(BASE.resolve("shop.conf")).hasContent("2");
    assertThat(BASE.resolve("shop.starts")).content().endsWith("3 2\n");
  }
}
