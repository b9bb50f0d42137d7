package dev.plumb.transport.shell;

import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.shell.ShellQuote;
import dev.plumb.value.HostName;

/**
 * A {@link Step.Lock} as shell text, which runs in the loop itself: the loop keeps the file open,
 * and with it the lock.
 */
final class LockScript {

  private LockScript() {}

  static final ShellScript FUNCTION = ShellScript.of(LockScript.class, "lock.sh");
  static final ShellScript SEEN = ShellScript.of(LockScript.class, "lock-seen.sh");

  private static String fileName(HostName host) {
    return host.value().replaceAll("[^A-Za-z0-9.-]", "_");
  }

  /** Returns the call without redirections. */
  static String call(Step.Lock lock) {
    return "lock "
        + ShellQuote.word(lock.run())
        + " "
        + ShellQuote.word(lock.holder())
        + lock.fence()
            .map(fence -> " " + ShellQuote.word(fileName(fence.name())) + " " + fence.number())
            .orElse("");
  }
}
