package dev.plumb.lab;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** One connection to a host of the lab, for a test that would spend most of its time on logins. */
final class LabShell implements AutoCloseable {

  private final String end = UUID.randomUUID().toString();
  private final Process ssh;
  private final Writer input;
  private final BufferedReader output;

  LabShell(String host) throws IOException {
    ssh = LabHosts.start("ssh", host, "bash");
    input = ssh.outputWriter(StandardCharsets.UTF_8);
    output = ssh.inputReader(StandardCharsets.UTF_8);
  }

  /** Runs shell text in a subshell, without input. */
  LabHosts.Ran run(String text) throws IOException {
    input.write("(\n%s\n) </dev/null 2>&1; printf '\\n%s %%s\\n' $?\n".formatted(text, end));
    input.flush();
    StringBuilder printed = new StringBuilder();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(end)) {
        int status = Integer.parseInt(line.substring(end.length() + 1));
        return new LabHosts.Ran(status, printed.toString().strip());
      }
      printed.append(line).append('\n');
    }
    throw new IOException("The shell has ended:\n" + printed);
  }

  @Override
  public void close() throws IOException {
    input.close();
    ssh.destroy();
  }
}
