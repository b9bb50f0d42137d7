package dev.plumb.engine.session;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.remote.RunAs;
import java.util.List;
import java.util.Optional;

/** The calls that follow one on its host, to be probed together with it. */
@FunctionalInterface
public interface UpcomingCalls {
  /**
   * @param most the maximum number
   * @param only restricts them to one user
   */
  List<ModuleCall<?, ?>> calls(int most, Optional<RunAs> only);
}
