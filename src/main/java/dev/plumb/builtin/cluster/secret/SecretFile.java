package dev.plumb.builtin.cluster.secret;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import java.util.List;

/** What a host has at the path of a secret, and the commands that read and write it. */
sealed interface SecretFile {

  /** Nothing, or something that holds no secret: an empty file, a link, a directory. */
  record Missing() implements SecretFile {}

  /**
   * A file with a secret.
   *
   * @param mode in octal digits
   * @param written the time of its last change, in seconds
   */
  record Stored(Secret secret, String mode, long written) implements SecretFile {}

  String READ =
      """
      # read the secret in
      at=${1%/*}/
      while ! [ -e "$at" ]; do at=${at%/*/}/; done
      [ -x "$at" ] || { echo "This user cannot enter $at." >&2; exit 1; }
      if [ -f "$1" ] && ! [ -h "$1" ]; then stat -c '%a %Y' -- "$1" && head -c 2048 -- "$1"; fi
      """;

  /**
   * The line's end shows that the input is complete. The file gets its mode from the umask, because
   * chmod would follow a link. Docker creates an empty directory when it mounts a missing file.
   */
  String WRITE =
      """
      set -eC
      IFS= read -r secret
      new=$1.plumb-new
      rm -f -- "$new"
      umask "$2"
      printf '%s\\n' "$secret" >"$new"
      sync -- "$new"
      if [ -h "$1" ]; then rm -f -- "$1"; elif [ -d "$1" ]; then rmdir -- "$1"; fi
      mv -f -- "$new" "$1"
      """;

  static boolean isSecret(String text) {
    return text.matches("[!-~]{1,1024}");
  }

  static Probe<SecretFile> probe(RemotePath path) {
    Command read = Command.shell(READ, path.value());
    return Probe.of(
        read, ended -> ended.succeeded() ? parse(path, ended) : Probe.unreadable(read, ended));
  }

  private static Reading<SecretFile> parse(RemotePath path, Exec.Exited ended) {
    List<String> parts = List.of(ended.out().split("\n", 2));
    String text = parts.size() < 2 ? "" : parts.get(1).strip();
    if (text.isEmpty()) {
      return Reading.of(new Missing());
    }
    if (!isSecret(text)) {
      return Reading.unreadable(
          path + " holds something else than one word. Move it away, or choose another path.");
    }
    String[] status = parts.getFirst().split(" ");
    return Reading.of(new Stored(Secret.of(text), status[0], Long.parseLong(status[1])));
  }

  /** Generated on the host, so that no plan contains it. */
  static Step generate(ClusterSecretSpec spec) {
    return new Step.Run(
        script(
            "# generate a secret in\n"
                + "random=$(od -An -vN32 -tx1 /dev/urandom | tr -d ' \\n')\n"
                + "[ ${#random} = 64 ] || exit 1\n"
                + "echo \"$random\" | {\n"
                + WRITE
                + "}\n",
            spec));
  }

  static Step store(ClusterSecretSpec spec, Secret secret) {
    return new Step.Run(write(spec).withInput(Bytes.utf8(secret.reveal() + "\n")));
  }

  static Step copy(ClusterSecretSpec spec, HostName from, RemotePath source) {
    return new Step.Pipe(
        write(spec),
        new StreamSource.CommandOutput(
            from,
            Command.shell(
                "# read the secret in\ntr -d '[:space:]' <\"$1\" && echo", source.value())));
  }

  private static Command write(ClusterSecretSpec spec) {
    return script("# store the secret in\n" + WRITE, spec);
  }

  private static Command script(String text, ClusterSecretSpec spec) {
    return Command.shell(text, spec.path().value(), spec.readable() ? "022" : "077");
  }
}
