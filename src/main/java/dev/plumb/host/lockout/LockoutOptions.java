package dev.plumb.host.lockout;

import dev.plumb.module.Arg;
import java.time.Duration;

/** The arguments that permit risks. */
public record LockoutOptions(
    @Arg(
            doc =
                "Whether a change that would cut plumb's own connection is tried anyway. The"
                    + " host then rolls it back unless plumb can still connect.")
        boolean allowLockoutRisk,
    @Arg(
            doc = "How long the host waits before it reverts such a change.",
            example = "60",
            defaultValue = "30")
        Duration lockoutTimer) {}
