package dev.plumb.report.terminal;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.report.TextStyle;
import dev.plumb.value.HostName;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A terminal with colours and, below the permanent lines, a live area with the progress of the play
 * and the current work of each busy host, the longest first. The area is redrawn ten times a second
 * and erased when the screen is closed.
 *
 * <p>A separate thread queries the terminal, so that a run of half a second does not wait for it.
 */
public final class LiveScreen implements Screen {

  private static final String ERASE_LINE_ABOVE = "\033[1A\033[2K";
  private static final Duration BETWEEN_DRAWINGS = Duration.ofMillis(100);
  private static final int BAR_WIDTH = 20;

  /** The size of a terminal in characters. */
  record Size(int columns, int rows) {}

  /** Queries the size of the terminal. */
  interface SizeSource {
    /** The current size; 0 if it is unknown. */
    Size now();
  }

  private final PrintStream out;
  private final LongSupplier nanoClock;
  private final Map<Place, Integer> tasksOfPlay;
  private final Map<HostName, Activity> busy = new TreeMap<>();
  private final Map<HostName, Integer> done = new TreeMap<>();
  private Size size = new Size(0, 0);
  private int total;
  private int hosts;
  private long playStarted;
  private int drawn;
  private boolean closed;

  /** The current work of a host, and since when, in nanoseconds. */
  private record Activity(String doing, long since, String output) {}

  LiveScreen(PrintStream out, LongSupplier nanoClock, Map<Place, Integer> tasksOfPlay) {
    this.out = out;
    this.nanoClock = nanoClock;
    this.tasksOfPlay = Map.copyOf(tasksOfPlay);
  }

  /**
   * Opens the screen of a terminal that supports colours and cursor movement.
   *
   * @param tasksOfPlay the number of tasks of each play
   * @param columns the size of a terminal that another process has; 0 if this one has it
   * @param onResize registers what to run when the terminal of this process gets another size
   */
  public static Screen on(
      PrintStream out,
      LongSupplier nanoClock,
      Map<Place, Integer> tasksOfPlay,
      int columns,
      int rows,
      Consumer<Runnable> onResize) {
    LiveScreen screen = new LiveScreen(out, nanoClock, tasksOfPlay);
    Thread.ofPlatform()
        .daemon()
        .name("live area")
        .start(() ->
            screen.drawLoop(
                columns > 0 ? () -> new Size(columns, rows) : new TerminalSizeSource(onResize)));
    return screen;
  }

  @Override
  public synchronized void print(List<String> lines) {
    StringBuilder text = new StringBuilder();
    erase(text);
    lines.forEach(line -> text.append(line).append('\n'));
    draw(text);
    write(text);
  }

  @Override
  public synchronized int columns() {
    return size.columns();
  }

  @Override
  public synchronized void onEvent(Event event) {
    switch (event) {
      case Event.PlayStarted play -> {
        total = tasksOfPlay.getOrDefault(play.place(), 0);
        hosts = play.hosts().size();
        playStarted = nanoClock.getAsLong();
        done.clear();
        busy.clear();
      }
      case Event.HostBusy host ->
          busy.put(host.host(), new Activity(host.doing(), nanoClock.getAsLong(), ""));
      case Event.TaskEnded ended -> {
        busy.remove(ended.result().host());
        if (!ended.isItem()) {
          done.merge(ended.result().host(), 1, Integer::sum);
        }
      }
      case Event.RunEnded _ -> busy.clear();
      case Event.RunStarted _,
          Event.TaskStarted _,
          Event.Warned _,
          Event.LeftoversFound _,
          Event.Validated _ -> {}
    }
  }

  @Override
  public synchronized <T> T whileAsking(Supplier<T> question) {
    StringBuilder text = new StringBuilder();
    erase(text);
    write(text);
    return question.get();
  }

  @Override
  public synchronized void close() {
    closed = true;
    StringBuilder text = new StringBuilder();
    erase(text);
    write(text);
  }

  private void drawLoop(SizeSource sizes) {
    try {
      while (redraw(sizes.now())) {
        Thread.sleep(BETWEEN_DRAWINGS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Redraws the area; returns false after the close. */
  synchronized boolean redraw(Size newSize) {
    size = newSize;
    if (!closed && (drawn > 0 || !busy.isEmpty())) {
      StringBuilder text = new StringBuilder();
      erase(text);
      draw(text);
      write(text);
    }
    return !closed;
  }

  private void erase(StringBuilder text) {
    text.append(ERASE_LINE_ABOVE.repeat(drawn));
    drawn = 0;
  }

  private void draw(StringBuilder text) {
    if (!closed) {
      List<String> lines = area();
      lines.forEach(line -> text.append("\033[2m").append(line).append("\033[0m\n"));
      drawn = lines.size();
    }
  }

  /** The lines of the live area, which neither wrap nor scroll. */
  private List<String> area() {
    int most = size.rows() / 2;
    int widest = size.columns() - 1;
    List<String> lines = new ArrayList<>();
    if (most < 1 || widest < 1) {
      return lines;
    }
    if (total > 0 && hosts > 0) {
      lines.add(progress());
    }
    int width = busy.keySet().stream().mapToInt(h -> h.value().length()).max().orElse(0);
    int shown = Math.min(busy.size(), most - lines.size());
    busy.entrySet().stream()
        .sorted(Comparator.comparingLong(host -> host.getValue().since()))
        .limit(shown)
        .forEach(host -> lines.add(line(host.getKey(), host.getValue(), width)));
    if (shown < busy.size()) {
      lines.add("and " + (busy.size() - shown) + " more hosts");
    }
    lines.replaceAll(line -> line.substring(0, Math.min(line.length(), widest)));
    return lines;
  }

  /** The part of the play's tasks that have ended, and the hosts on which all of them have. */
  private String progress() {
    int ended = done.values().stream().mapToInt(tasks -> Math.min(tasks, total)).sum();
    int filled = (int) ((long) BAR_WIDTH * ended / ((long) total * hosts));
    return "[%s%s] %d/%d hosts done  %s"
        .formatted(
            "#".repeat(filled),
            "-".repeat(BAR_WIDTH - filled),
            done.values().stream().filter(tasks -> tasks >= total).count(),
            hosts,
            elapsed(playStarted));
  }

  private String elapsed(long since) {
    return TextStyle.seconds(Duration.ofNanos(nanoClock.getAsLong() - since)) + " s";
  }

  private String line(HostName host, Activity now, int width) {
    int tasks = done.getOrDefault(host, 0);
    return host.value()
        + " ".repeat(width - host.value().length() + 2)
        + (total == 0 ? Integer.toString(tasks) : tasks + "/" + total)
        + "  "
        + now.doing()
        + "  "
        + elapsed(now.since())
        + now.output();
  }

  private void write(StringBuilder text) {
    if (!text.isEmpty()) {
      out.append(text);
      out.flush();
    }
  }

  /** Wide characters and tabs would wrap the line, which could then not be erased. */
  synchronized void showLastLine(HostName host, String line) {
    if (!line.isBlank()) {
      busy.computeIfPresent(
          host,
          (_, now) ->
              new Activity(
                  now.doing(), now.since(), "  " + line.strip().replaceAll("[^ -\\u02ff]", " ")));
    }
  }
}
