package dev.plumb.process.warm;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.plumb.process.Signals;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Gives the programs of a run the terminal that they have without a warm process.
 *
 * <p>Only the foreground process group can read a terminal, and a program inherits the group. So
 * this process joins the launcher's group for the run, which the system permits within a session.
 */
final class CallerTerminal {

  private static final String TERMINAL = "/dev/tty";
  private static final int WRITE_ONLY = 1;
  private static final int STANDARD_ERROR = 2;

  private final Map<String, MethodHandle> functions = new ConcurrentHashMap<>();
  private final Runnable beforeStop;
  private volatile boolean hasJoined;

  /**
   * @param beforeStop runs before this process stops with the launcher's job, as after Ctrl-Z
   */
  CallerTerminal(Runnable beforeStop) {
    this.beforeStop = beforeStop;
  }

  /** Returns false if the programs of this process cannot have the launcher's terminal. */
  boolean join(long launcher, WarmRequest request) {
    if (!request.hasTerminal()) {
      return !hasOwn();
    }
    List.of("TSTP", "TTIN", "TTOU").forEach(this::stopAt);
    int group = call("getpgid", (int) launcher);
    // Of a group in another namespace, the id is 0.
    hasJoined = group > 0 && call("setpgid", 0, group) == 0;
    if (hasJoined && request.terminals().err()) {
      // Password programs ask there.
      redirectErrors(TERMINAL);
    }
    return hasJoined;
  }

  /** Programs do not inherit the handler. */
  private void stopAt(String signal) {
    Signals.on(
        List.of(signal),
        () -> {
          if (hasJoined) {
            beforeStop.run();
            // Unlike SIGSTOP, the default action does nothing in a group that no shell would
            // continue.
            Signals.on(List.of(signal), () -> {}).restore();
            call("raise", Signals.number(signal));
            stopAt(signal);
          }
        });
  }

  /** Leaves the launcher's group, whose signals are no longer meant for this process. */
  void leave() {
    if (hasJoined) {
      hasJoined = false;
      redirectErrors("/dev/null");
      call("setpgid", 0, 0);
    }
  }

  private static boolean hasOwn() {
    try (FileInputStream _ = new FileInputStream(TERMINAL)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private void redirectErrors(String file) {
    try (Arena arena = Arena.ofConfined()) {
      int descriptor = call("open", arena.allocateFrom(file), WRITE_ONLY);
      if (descriptor >= 0) {
        call("dup2", descriptor, STANDARD_ERROR);
        call("close", descriptor);
      }
    }
  }

  /** Calls a function of the C library that takes integers and pointers, and returns an integer. */
  private int call(String name, Object... arguments) {
    MethodHandle function = functions.computeIfAbsent(name, _ -> link(name, arguments));
    try {
      return (int) function.invokeWithArguments(arguments);
    } catch (Throwable e) {
      throw new IllegalStateException(name + " could not be called", e);
    }
  }

  @SuppressWarnings("restricted") // the launcher permits native access
  private static MethodHandle link(String name, Object... arguments) {
    MemoryLayout[] layouts =
        Stream.of(arguments)
            .map(each -> each instanceof Integer ? JAVA_INT : ADDRESS)
            .toArray(MemoryLayout[]::new);
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, layouts));
  }
}
