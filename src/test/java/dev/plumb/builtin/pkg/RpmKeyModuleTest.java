package dev.plumb.builtin.pkg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.Presence;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RpmKeyModuleTest {

  /** The long name is what rpm 6.1 prints. */
  @ParameterizedTest
  @CsvSource({
    "2e57178e, 058D80A68FB073E8344C31BE3DE939842E57178E, true",
    "058d80a68fb073e8344c31be3de939842e57178e, 058D80A68FB073E8344C31BE3DE939842E57178E, true",
    "058d80a68fb073e8344c31be3de939842e57178e, 0x3DE939842E57178E, true",
    "058d80a68fb073e8344c31be3de939842e57178e, 2e57178e, true",
    "058d80a68fb073e8344c31be3de939842e57178e, 000000002e57178e, false",
    "058d80a68fb073e8344c31be3de939842e57178e, 8e, false"
  })
  void findsAKeyUnderItsShortAndItsLongName(
      String name, String id, boolean trusted, @TempDir Path folder) throws IOException {
    Path rpm =
        Files.writeString(
            folder.resolve("rpm"), "#!/bin/sh\necho gpg-pubkey-" + name + "-6b2fabb8\n");
    Files.setPosixFilePermissions(rpm, PosixFilePermissions.fromString("rwx------"));
    Probe<Boolean> probe =
        new RpmKeyModule()
            .probe(new RpmKeyModule.Spec(id, Presence.ABSENT, List.of(), Optional.empty()));
    Map<String, String> path = Map.of("PATH", folder + ":/usr/bin:/bin");

    assertThat(
            probe.read(
                List.of(LocalModuleRunner.run(probe.questions().getFirst().withEnvironment(path)))))
        .isEqualTo(Reading.of(trusted));
  }
}
