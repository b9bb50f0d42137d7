package dev.plumb.fleet;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.fleet.key.RunKey;
import dev.plumb.fleet.result.MergedEvents;
import dev.plumb.report.RecordedEvents;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.PushSubscribeOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.DeliverPolicy;
import io.nats.client.impl.Headers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the workers of a run send back. Used by one thread. */
final class Answers {

  private static final String REFUSED = "Refused";
  private static final Duration WAIT = Duration.ofSeconds(1);
  private static final int MAX_WAITS = 3;

  private final Bus bus;
  private final String subjects;

  private final RunKey key;

  /** What one attempt has sent: the number of messages, and a line whose end is missing. */
  private static final class Received {
    private int messages;
    private final ByteArrayOutputStream unfinished = new ByteArrayOutputStream();
  }

  private final Map<String, Received> attempts = new HashMap<>();
  private JetStreamSubscription subscription;

  /** The place of the last message in the stream. */
  private long sequence;

  private long messages;
  private int waitsInVain;
  private boolean complete;

  Answers(Bus bus, String run, RunKey key) {
    this.bus = bus;
    this.key = key;
    this.subjects = "plumb.event." + run + ".>";
    this.subscription = subscribe();
  }

  private JetStreamSubscription subscribe() {
    PushSubscribeOptions options =
        PushSubscribeOptions.builder().stream(Bus.EVENTS)
            .ordered(true)
            .configuration(
                ConsumerConfiguration.builder()
                    .deliverPolicy(DeliverPolicy.ByStartSequence)
                    .startSequence(sequence + 1)
                    .flowControl(Duration.ofSeconds(5))
                    .build())
            .build();
    return bus.ask(() -> bus.connection().jetStream().subscribe(subjects, options));
  }

  /** A subscription lives on one broker, and ends silently with it. */
  private void renewIfBehind() {
    boolean isBehind =
        bus.subjects(Bus.EVENTS, subjects).values().stream().mapToLong(Long::longValue).sum()
            > messages;
    complete |= !isBehind;
    waitsInVain = isBehind ? waitsInVain + 1 : 0;
    if (waitsInVain == MAX_WAITS) {
      waitsInVain = 0;
      subscription.unsubscribe();
      subscription = subscribe();
    }
  }

  /** Returns whether everything was added that workers had sent before the subscription. */
  boolean isComplete() {
    return complete;
  }

  /** Adds the next events, if some arrive within a second; returns whether there were any. */
  boolean addTo(MergedEvents events) {
    Message message =
        bus.ask(() -> {
          try {
            return subscription.nextMessage(WAIT);
          } catch (IllegalStateException e) {
            throw new IOException(e);
          }
        });
    if (message == null) {
      renewIfBehind();
      return false;
    }
    if (message.metaData().streamSequence() <= sequence) {
      return false;
    }
    sequence = message.metaData().streamSequence();
    messages++;
    waitsInVain = 0;
    // plumb.event.RUN.UNIT.ATTEMPT
    String[] subject = message.getSubject().split("\\.");
    for (Event event : events(message)) {
      events.accept(Integer.parseInt(subject[3]), Long.parseLong(subject[4]), event);
    }
    complete |= message.metaData().pendingCount() == 0;
    return true;
  }

  private List<Event> events(Message message) {
    if (message.hasHeaders() && message.getHeaders().containsKey(REFUSED)) {
      String reason = new String(message.getData(), StandardCharsets.UTF_8);
      return reason.isEmpty()
          ? List.of(Attempt.NOTHING_RUN)
          : List.of(
              new Event.Warned(Diagnostic.error("Unit refused", Place.NONE, reason)),
              Attempt.NOTHING_RUN);
    }
    Received received = attempts.computeIfAbsent(message.getSubject(), _ -> new Received());
    Optional<byte[]> text =
        key.decrypt(message.getData(), message.getSubject() + "." + received.messages);
    if (text.isEmpty()) {
      // It is not from a worker of this run, or was moved from its place.
      return List.of();
    }
    received.messages++;
    received.unfinished.writeBytes(text.get());
    byte[] all = received.unfinished.toByteArray();
    int end = all.length;
    while (end > 0 && all[end - 1] != '\n') {
      end--;
    }
    received.unfinished.reset();
    received.unfinished.write(all, end, all.length - end);
    return RecordedEvents.read(new String(all, 0, end, StandardCharsets.UTF_8).lines().toList());
  }

  /** Marks an answer whose text is the reason for which nothing was run. */
  static Headers refusal() {
    return new Headers().add(REFUSED, "yes");
  }
}
