package dev.plumb.report.terminal;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The size of the terminal that plumb runs on. A query starts a process, so it is repeated only
 * after the terminal has signalled a change.
 */
final class TerminalSizeSource implements LiveScreen.SizeSource {

  /** Only permanent lines are printed then. */
  private static final LiveScreen.Size UNKNOWN = new LiveScreen.Size(0, 0);

  private static final Pattern ROWS_AND_COLUMNS = Pattern.compile("(\\d{1,5}) (\\d{1,5})\\s*");

  private volatile boolean changed = true;
  private LiveScreen.Size last = UNKNOWN;

  TerminalSizeSource(Consumer<Runnable> onResize) {
    onResize.accept(() -> changed = true);
  }

  @Override
  public LiveScreen.Size now() {
    if (changed) {
      changed = false;
      last = query();
    }
    return last;
  }

  private static LiveScreen.Size query() {
    ProcessBuilder stty =
        new ProcessBuilder("stty", "size")
            .redirectInput(Redirect.INHERIT)
            .redirectError(Redirect.DISCARD);
    try (var output = stty.start().getInputStream()) {
      Matcher size =
          ROWS_AND_COLUMNS.matcher(new String(output.readAllBytes(), StandardCharsets.US_ASCII));
      return size.matches()
          ? new LiveScreen.Size(Integer.parseInt(size.group(2)), Integer.parseInt(size.group(1)))
          : UNKNOWN;
    } catch (IOException _) {
      return UNKNOWN;
    }
  }
}
