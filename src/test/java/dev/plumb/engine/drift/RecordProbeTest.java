package dev.plumb.engine.drift;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordProbeTest {
  private static final String MANAGED = RecordLog.HEADER + "\n" + RecordLog.thing("a.b", "ä");

  @TempDir private Path record;
  @TempDir private Path programs;

  @BeforeEach
  void hostWithoutGzip() throws IOException {
    Files.writeString(record.resolve("managed"), MANAGED);
    Files.writeString(record.resolve("applied.1"), "notes\n");
    install("cat");
    install("id");
  }

  /** JUnit warns of links that lead out of its directory. */
  @AfterEach
  void removeLinks() throws IOException {
    for (String program : List.of("cat", "id", "gzip")) {
      Files.deleteIfExists(programs.resolve(program));
    }
  }

  private void install(String program) throws IOException {
    Files.createSymbolicLink(programs.resolve(program), Path.of("/usr/bin", program));
  }

  private Exec.Exited ask() throws Exception {
    ProcessBuilder builder = new ProcessBuilder(RecordProbe.WHOLE.questions().getFirst().words());
    builder.environment().put("PATH", programs.toString());
    builder.environment().put("PLUMB_TRAINING_RECORD", record.toString());
    Process process = builder.start();
    Bytes output = Bytes.of(process.getInputStream().readAllBytes());
    return new Exec.Exited(process.waitFor(), output, Bytes.EMPTY);
  }

  private static Reading<String> read(Exec answer) {
    return RecordProbe.WHOLE.read(List.of(answer));
  }

  @Test
  void findsTheSameRecordWithAndWithoutGzip() throws Exception {
    Exec.Exited plain = ask();
    install("gzip");
    Exec.Exited compressed = ask();

    assertThat(plain.out()).contains(MANAGED);
    assertThat(compressed.out()).doesNotContain(MANAGED);
    for (Exec.Exited answer : List.of(plain, compressed)) {
      RecordReading reading = new RecordReading(read(answer));
      assertThat(reading.heading()).contains("files " + record);
      assertThat(reading.stored().problem()).isEmpty();
      assertThat(reading.stored().size()).isEqualTo(MANAGED.length());
      assertThat(new Ledger(reading.ledger()).linesOf(List.of("a.b"))).endsWith(" a.b ä\n");
      assertThat(read(answer).toString()).contains("\n== applied.1\nnotes\n.\n== managed");
    }
  }

  @Test
  void doesNotTakeAPartOfTheRecordForAllOfIt() throws Exception {
    install("gzip");
    byte[] whole = ask().stdout().toArray();

    assertThat(read(new Exec.Exited(0, Bytes.of(whole, 0, whole.length - 1), Bytes.EMPTY)))
        .isInstanceOf(Reading.Unreadable.class);
  }

  @Test
  void refusesARecordThatExpandsBeyondTheLimitOfAnOutput() throws Exception {
    install("gzip");
    try (RandomAccessFile file = new RandomAccessFile(record.resolve("managed").toFile(), "rw")) {
      file.setLength((64 << 20) + 1);
    }

    assertThat(read(ask())).isEqualTo(Reading.unreadable("The record does not fit into memory."));
  }
}
