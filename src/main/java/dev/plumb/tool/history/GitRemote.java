package dev.plumb.tool.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Fetches the commits of a clone's remote. It moves no reference, since {@code git push
 * --force-with-lease} relies on those of the remote too.
 */
final class GitRemote {

  private static final int TIMEOUT_SECONDS = 5;
  private static final int MAX_BRANCHES = 200;

  private static final Map<String, String> NO_PROMPT =
      Map.of(
          "GIT_TERMINAL_PROMPT", "0",
          "GIT_ASKPASS", "false",
          "SSH_ASKPASS", "false",
          "SSH_ASKPASS_REQUIRE", "force",
          "GCM_INTERACTIVE", "never");

  private static final List<String> FETCH =
      List.of(
          "fetch",
          "--quiet",
          "--no-tags",
          "--no-prune",
          "--no-write-fetch-head",
          "--no-recurse-submodules",
          "--no-auto-gc",
          "--");

  private final GitHistory clone;

  GitRemote(GitHistory clone) {
    this.clone = clone;
  }

  /** Returns the tips of the default branch and of the upstream; none without an answer. */
  List<String> fetch() {
    String branch = "branch." + clone.git("symbolic-ref", "--short", "HEAD").orElse("");
    String remote =
        clone.git("config", branch + ".remote").filter(name -> !name.equals(".")).orElse("origin");
    String upstream = clone.git("config", branch + ".merge").orElse("HEAD");
    List<String> published = new ArrayList<>();
    List<String> others = new ArrayList<>();
    ask(List.of("ls-remote", "--", remote, "HEAD", "refs/heads/*"))
        .lines()
        .map(line -> line.split("\t", 2))
        .filter(tip -> tip.length == 2 && tip[0].matches(CommitHistory.COMMIT))
        .forEach(tip ->
            (tip[1].equals("HEAD") || tip[1].equals(upstream) ? published : others).add(tip[0]));
    Set<String> wanted = new LinkedHashSet<>(published);
    // Another branch would bring its whole history into a shallow clone.
    others.stream().limit(clone.isComplete() ? MAX_BRANCHES : 0).forEach(wanted::add);
    clone.head().ifPresent(wanted::remove);
    if (!wanted.isEmpty()) {
      List<String> words = new ArrayList<>(FETCH);
      words.add(remote);
      words.addAll(wanted);
      String _ = ask(words);
    }
    return published;
  }

  private String ask(List<String> arguments) {
    ProcessBuilder git = clone.command(arguments);
    git.environment().putAll(NO_PROMPT);
    if (!git.environment().containsKey("GIT_SSH")
        && clone.git("config", "core.sshCommand").isEmpty()) {
      // OpenSSH before 8.4 ignores SSH_ASKPASS_REQUIRE.
      git.environment().putIfAbsent("GIT_SSH_COMMAND", "ssh -o BatchMode=yes");
    }
    try {
      Process process = git.start();
      try {
        process.getOutputStream().close();
        FutureTask<byte[]> output = new FutureTask<>(process.getInputStream()::readAllBytes);
        Thread.ofPlatform().daemon().start(output);
        return new String(output.get(TIMEOUT_SECONDS, TimeUnit.SECONDS), StandardCharsets.UTF_8);
      } finally {
        process.descendants().forEach(ProcessHandle::destroy);
        process.toHandle().destroy();
      }
    } catch (IOException | ExecutionException | TimeoutException _) {
      return "";
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "";
    }
  }
}
