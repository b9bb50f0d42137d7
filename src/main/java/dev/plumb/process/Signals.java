package dev.plumb.process;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;

/**
 * Handles signals of the operating system.
 *
 * <p>Uses {@code sun.misc.Signal}, the only API, by reflection: javac warns about its use, the
 * warning cannot be suppressed, and warnings are errors here.
 */
public final class Signals {

  private static final String SIGNAL = "sun.misc.Signal";

  private final List<String> names;
  private final Method handle;
  private final Object restore;

  @SuppressWarnings("ReferenceEquality") // The proxy has no other equals.
  private Signals(List<String> names, Runnable onSignal) throws ReflectiveOperationException {
    this.names = names;
    Class<?> signal = Class.forName(SIGNAL);
    Class<?> handler = Class.forName("sun.misc.SignalHandler");
    this.handle = signal.getMethod("handle", signal, handler);
    this.restore = handler.getField("SIG_DFL").get(null);
    InvocationHandler onCall =
        (proxy, method, args) ->
            switch (method.getName()) {
              case "handle" -> {
                onSignal.run();
                yield null;
              }
              case "equals" -> proxy == args[0];
              case "hashCode" -> System.identityHashCode(proxy);
              default -> "signal handler";
            };
    set(Proxy.newProxyInstance(handler.getClassLoader(), new Class<?>[] {handler}, onCall));
  }

  /**
   * Calls back at each of the signals, on a separate thread, until {@link #restore()}.
   *
   * @param names without the prefix SIG: {@code INT}
   */
  public static Signals on(List<String> names, Runnable onSignal) {
    try {
      return new Signals(names, onSignal);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Every JDK with jdk.unsupported has sun.misc.Signal.", e);
    }
  }

  /** Sends a signal to this process. */
  public static void raise(String name) {
    try {
      Object signal = named(name);
      signal.getClass().getMethod("raise", signal.getClass()).invoke(null, signal);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the number that a signal has on this system. */
  public static int number(String name) {
    try {
      Object signal = named(name);
      return (int) signal.getClass().getMethod("getNumber").invoke(signal);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Restores the default action. */
  public void restore() {
    try {
      set(restore);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Object named(String name) throws ReflectiveOperationException {
    return Class.forName(SIGNAL).getConstructor(String.class).newInstance(name);
  }

  private void set(Object handler) throws ReflectiveOperationException {
    for (String name : names) {
      handle.invoke(null, named(name), handler);
    }
  }
}
