package dev.plumb.builtin.database;

import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.stream.Stream;

/** Writes and reads a dump on the host, compressed according to its name. */
final class DumpFile {

  static final Duration TIMEOUT = Duration.ofHours(4);

  private static final ShellScript DUMP = ShellScript.of(DumpFile.class, "dump.sh");
  private static final ShellScript IMPORT = ShellScript.of(DumpFile.class, "import.sh");

  private DumpFile() {}

  static Command write(RemotePath file, Command printer) {
    return command(DUMP, file, printer);
  }

  static Command read(RemotePath file, Command reader) {
    return command(IMPORT, file, reader);
  }

  private static Command command(ShellScript script, RemotePath file, Command program) {
    return script
        .command(
            Stream.concat(Stream.of(file.value()), program.words().stream()).toArray(String[]::new))
        .withEnvironment(program.environment())
        .withTimeout(TIMEOUT);
  }
}
