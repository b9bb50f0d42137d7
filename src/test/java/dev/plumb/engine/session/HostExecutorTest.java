package dev.plumb.engine.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.diagnostic.BadInputException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(120)
class HostExecutorTest {

  private static final List<Integer> TEN = IntStream.range(0, 10).boxed().toList();

  @Test
  void startsNoHelperWhileNothingBlocks() {
    ConcurrentLinkedQueue<Integer> done = new ConcurrentLinkedQueue<>();
    Set<Thread> by = ConcurrentHashMap.newKeySet();

    executor(5)
        .runUntilBlocked(
            TEN,
            number -> {
              by.add(Thread.currentThread());
              done.add(number);
            });

    assertThat(done).containsExactlyElementsOf(TEN);
    assertThat(by).containsExactly(Thread.currentThread());
  }

  @Test
  void startsHelpersBeforeBlocking() throws InterruptedException {
    HostExecutor executor = executor(3);
    CountDownLatch three = new CountDownLatch(3);

    // Each waits for the two others: one after the other would be for ever.
    executor.runUntilBlocked(
        List.of(1, 2, 3),
        _ -> {
          executor.beforeBlocking();
          three.countDown();
          await(three);
        });

    assertThat(three.getCount()).isZero();
  }

  @Test
  void neverExceedsTheParallelism() {
    HostExecutor executor = executor(3);
    AtomicInteger now = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    CountDownLatch three = new CountDownLatch(3);

    executor.runConcurrently(
        TEN,
        _ -> {
          most.accumulateAndGet(now.incrementAndGet(), Math::max);
          executor.beforeBlocking();
          three.countDown();
          await(three);
          pause();
          now.decrementAndGet();
        });

    assertThat(most.get()).isEqualTo(3);
    assertThat(now.get()).isZero();
  }

  @Test
  void worksWithoutHelpers() {
    HostExecutor executor = executor(1);
    ConcurrentLinkedQueue<Integer> done = new ConcurrentLinkedQueue<>();

    executor.runConcurrently(
        TEN,
        number -> {
          executor.beforeBlocking();
          done.add(number);
        });

    assertThat(done).containsExactlyElementsOf(TEN);
  }

  static List<Throwable> failures() {
    return List.of(new BadInputException("Wrong", "Correct it."), new OutOfMemoryError());
  }

  @ParameterizedTest
  @MethodSource("failures")
  void throwsTheFailureOfAHelperUnchanged(Throwable failure) {
    Thread caller = Thread.currentThread();
    Phaser both = new Phaser(2);
    Consumer<Integer> work =
        _ -> {
          both.arriveAndAwaitAdvance();
          if (!Thread.currentThread().equals(caller)) {
            if (failure instanceof Error error) {
              throw error;
            }
            throw (RuntimeException) failure;
          }
        };

    assertThatThrownBy(() -> executor(2).runConcurrently(List.of(1, 2), work)).isSameAs(failure);
  }

  @RepeatedTest(10)
  void waitsForAllAndThrowsTheFailureOfTheFirstItem() {
    Phaser all = new Phaser(TEN.size());
    AtomicInteger ended = new AtomicInteger();
    Consumer<Integer> work =
        number -> {
          all.arriveAndAwaitAdvance();
          if (number % 2 == 1) {
            pause();
          }
          ended.incrementAndGet();
          if (number > 0) {
            throw new IllegalArgumentException("item " + number);
          }
        };

    assertThatThrownBy(() -> executor(TEN.size()).runConcurrently(TEN, work)).hasMessage("item 1");
    assertThat(ended).hasValue(TEN.size());
  }

  private static HostExecutor executor(int parallelism) {
    return new HostExecutor(parallelism, new Interruption());
  }

  private static void pause() {
    await(new CountDownLatch(1), 50);
  }

  private static void await(CountDownLatch latch) {
    await(latch, 10_000);
  }

  private static void await(CountDownLatch latch, long millis) {
    try {
      latch.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A worker and a warm process create an executor for each run. */
  @Test
  void leavesNoThreads() throws InterruptedException {
    Phaser all = new Phaser(3);
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    new HostExecutor(3, new Interruption())
        .runConcurrently(
            List.of(1, 2, 3),
            _ -> {
              threads.add(Thread.currentThread());
              all.arriveAndAwaitAdvance();
            });
    threads.remove(Thread.currentThread());

    assertThat(threads).hasSize(2);
    for (Thread thread : threads) {
      assertThat(thread.join(Duration.ofSeconds(30))).isTrue();
    }
  }
}
