package dev.plumb.engine.prepare;

import dev.plumb.state.Probe;
import java.lang.ref.WeakReference;
import java.util.function.Supplier;

/**
 * The probe of a call, created again if the garbage collector has removed it. A probe takes several
 * KB, and a run keeps a call for each task on each host. Any thread may call it.
 */
public final class WeakProbe<T> {

  private final Supplier<Probe<T>> create;
  private final boolean hasQuestions;
  private volatile WeakReference<Probe<T>> last;

  /**
   * @param keep whether the first probe stays in memory nevertheless
   */
  WeakProbe(Supplier<Probe<T>> create, boolean keep) {
    Probe<T> first = create.get();
    this.create = keep ? () -> first : create;
    this.hasQuestions = !first.questions().isEmpty();
    this.last = new WeakReference<>(first);
  }

  boolean hasQuestions() {
    return hasQuestions;
  }

  Probe<T> get() {
    Probe<T> probe = last.get();
    if (probe == null) {
      probe = create.get();
      last = new WeakReference<>(probe);
    }
    return probe;
  }
}
