package dev.plumb.cli;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** This machine with the state that a release has left, and the project of that state. */
abstract class ReleasedHost extends TeamFixture {

  private final Path sample;
  private final Path base;
  private final String files;

  /** The sample names its paths, so tests of other checkouts use the same. */
  private final FileChannel lock;

  /**
   * @param files a script that makes the host's files in the directory {@code base}
   */
  ReleasedHost(Path top, String sample, Path base, String files) throws IOException {
    super(top);
    this.sample = Path.of("src/test/resources/released", sample).toAbsolutePath();
    this.base = base;
    this.files = files;
    lock =
        FileChannel.open(
            Path.of(base + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  @BeforeEach
  void unpack() throws IOException {
    lock.lock();
    sh(
        "mkdir -p ~state %s; find %<s -mindepth 1 -maxdepth 1 -exec mv -t ~state {} +"
            .formatted(STATE));
    sh("cp %s/* .; tar -xpf %<s.tar --no-overwrite-dir -C %s".formatted(sample, STATE));
    sh("rm -rf %s; umask 022; mkdir %<s; cd %<s; ".formatted(base) + files);
    commit();
  }

  @AfterEach
  void restoreTheState() throws IOException {
    try (lock) {
      sh(
          "test -d ~state; rm -rf %s %s/*; find ~state -mindepth 1 -maxdepth 1 -exec mv -t %<s {} +"
              .formatted(base, STATE));
    }
  }
}
