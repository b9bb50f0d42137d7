package dev.plumb.fleet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.fleet.files.Bundle;
import dev.plumb.fleet.key.FleetKey;
import dev.plumb.json.JsonReader;
import dev.plumb.value.Sha256;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run of 0.7.0 and its files, as the broker and a worker had them. */
class ReleasedFleetTest {

  private static final Path SAMPLE = Path.of("src/test/resources/released/0.7.0/fleet");

  private static String field(String name) throws IOException {
    Value.Entries run =
        JsonReader.readObject(Files.readString(SAMPLE.resolve("run.json"))).orElseThrow();
    return run.get(name).orElseThrow().toString();
  }

  private static SealedUnit run() throws IOException {
    FleetKey worker = FleetKey.at(SAMPLE.resolve("worker.key"), FleetKey.DECRYPTS, "");
    return SealedUnit.decrypt(field("body").getBytes(UTF_8), worker);
  }

  @Test
  void verifiesAndDecryptsTheRunAndItsBundle() throws IOException {
    SealedUnit run = run();
    byte[] body = field("body").getBytes(UTF_8);
    String submitter = field("submitter");

    assertThat(FleetKey.isSigned(body, submitter, field("signature"), List.of(submitter))).isTrue();
    assertThat(run.unit().version()).isEqualTo("0.7.0");
    assertThat(run.unit().playbooks()).containsExactly("site.yml");
    assertThat(run.unit().inventory()).containsExactly("node0,");
    assertThat(run.key().decrypt(Files.readAllBytes(SAMPLE.resolve("bundle")), "bundle"))
        .map(Sha256::of)
        .hasValue(run.unit().bundle());
  }

  @Test
  void readsTheFilesThatTheWorkerHasKept(@TempDir Path folder) throws Exception {
    String kept = SAMPLE.resolve("worker.tar").toString();
    assertThat(new ProcessBuilder("tar", "-xf", kept, "-C", folder.toString()).start().waitFor())
        .isZero();
    Path files = folder.resolve(run().unit().bundle().hex());

    assertThat(files.resolve("site.yml")).content().contains("sleep 15");
    assertThat(Bundle.omittedFrom(files))
        .containsExactly(".git", ".gitattributes", ".plumbignore", "private");
    assertThat(Bundle.historyOf(files)).contains("head 41c4ccdbf1b21e53d5657877fefcb58112e00d16");
  }
}
