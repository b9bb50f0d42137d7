package dev.plumb.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.fleet.files.Bundle;
import dev.plumb.fleet.key.FleetKey;
import dev.plumb.fleet.key.RunKey;
import dev.plumb.value.Secret;
import dev.plumb.value.Sha256;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BundleTest {

  @TempDir private Path folder;

  @BeforeEach
  void project() throws IOException {
    Files.createDirectory(folder.resolve("files"));
    Files.writeString(folder.resolve("site.yml"), "[]");
    Files.writeString(folder.resolve("files/.profile"), "a");
    Files.writeString(folder.resolve(".vault_pass"), "hunter22");
  }

  @Test
  void containsEverythingButHiddenFilesAtTheTop() {
    Bundle bundle = Bundle.of(folder, "");

    assertThat(bundle.texts()).containsOnlyKeys("site.yml", "files/.profile");
    assertThat(bundle.sha256()).isEqualTo(Bundle.of(folder, "").sha256());
  }

  @Test
  void refusesLinksThatLeadOutside() throws IOException {
    Files.createSymbolicLink(folder.resolve("inside"), Path.of("files/.profile"));
    assertThat(Bundle.of(folder, "").texts()).hasSize(2);
    Files.createSymbolicLink(folder.resolve("outside"), Path.of("/etc/hosts"));

    assertThatThrownBy(() -> Bundle.of(folder, ""))
        .hasMessageContaining("outside leads to /etc/hosts, which workers do not get.");
  }

  @Test
  void unitsSurviveTheirJson() {
    Unit unit =
        new Unit(
            "20260102-1",
            7,
            "1.0",
            Instant.parse("2026-01-02T03:04:05Z"),
            Sha256.of(new byte[0]),
            List.of("apply", "-e", "a=\"b\""),
            List.of("site.yml"),
            List.of("h1,"),
            1,
            2,
            "h1",
            List.of(new Unit.Answer("Sudo password: ", Secret.of("a\nb"))),
            Value.object("host", "laptop"));

    assertThat(Unit.ofJson(unit.toJson())).isEqualTo(unit);
  }

  @Test
  void acceptsOnlySignaturesOfAllowedKeys() {
    FleetKey key = FleetKey.at(folder.resolve("keys/a"), FleetKey.SIGNS, "me@here");
    FleetKey other = FleetKey.at(folder.resolve("keys/b"), FleetKey.SIGNS, "you@there");
    List<String> allowed = FleetKey.listed(folder.resolve("keys/a.pub"));
    byte[] message = {1, 2, 3};
    String signed = key.sign(message);

    assertThat(folder.resolve("keys/a.pub")).hasContent(key.publicKey() + " me@here");
    assertThat(FleetKey.at(folder.resolve("keys/a"), FleetKey.SIGNS, "")).isEqualTo(key);
    assertThat(FleetKey.isSigned(message, key.publicKey(), signed, allowed)).isTrue();
    assertThat(FleetKey.isSigned(new byte[] {1}, key.publicKey(), signed, allowed)).isFalse();
    assertThat(FleetKey.isSigned(message, other.publicKey(), other.sign(message), allowed))
        .isFalse();
    assertThat(FleetKey.isSigned(message, "", "", List.of())).isFalse();
  }

  @Test
  void onlyTheOwnerCanReadAKey() throws IOException {
    FleetKey.at(folder.resolve("key"), FleetKey.DECRYPTS, "me");

    assertThat(Files.getPosixFilePermissions(folder.resolve("key")))
        .containsExactlyInAnyOrder(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
  }

  @Test
  void onlyTheWorkerCanDecryptTheKeyOfARun() {
    FleetKey worker = FleetKey.at(folder.resolve("keys/a"), FleetKey.DECRYPTS, "");
    FleetKey other = FleetKey.at(folder.resolve("keys/b"), FleetKey.DECRYPTS, "");
    RunKey key = RunKey.create();
    String encrypted = key.forWorker(worker.publicKey());

    assertThat(RunKey.decrypt(encrypted, worker)).contains(key);
    assertThat(RunKey.decrypt(encrypted, other)).isEmpty();
    assertThat(RunKey.decrypt("", worker)).isEmpty();
    for (int length = 0; length < encrypted.length() - 4; length++) {
      assertThat(RunKey.decrypt(encrypted.substring(0, length), worker)).isEmpty();
    }
  }

  @Test
  void refusesTheKeyOfAWorkerThatIsAllZeros() {
    String zeros = "MCowBQYDK2VuAyEA" + "A".repeat(43) + "=";

    assertThatThrownBy(() -> RunKey.create().forWorker(zeros))
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining("not valid");
  }

  @ParameterizedTest
  @CsvSource({"{}, format 1 of an older plumb", "{\"plumb_fleet\":3}, format 3 of a newer plumb"})
  void refusesARunOfAnotherFormat(String body, String message) {
    FleetKey worker = FleetKey.at(folder.resolve("worker.key"), FleetKey.DECRYPTS, "");

    assertThatThrownBy(() -> SealedUnit.decrypt(body.getBytes(StandardCharsets.UTF_8), worker))
        .hasMessageContaining(message);
  }

  @Test
  void encryptedMessagesCannotBeExchanged() {
    RunKey key = RunKey.create();
    byte[] encrypted = key.encrypt(new byte[] {1, 2}, "one");

    assertThat(key.decrypt(encrypted, "one")).hasValue(new byte[] {1, 2});
    assertThat(key.decrypt(encrypted, "two")).isEmpty();
    assertThat(RunKey.create().decrypt(encrypted, "one")).isEmpty();
    assertThat(key.decrypt(new byte[3], "one")).isEmpty();
  }
}
