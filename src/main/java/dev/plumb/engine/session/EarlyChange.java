package dev.plumb.engine.session;

import dev.plumb.engine.prepare.ModuleCall;

/**
 * The change of an upcoming call that is made in the request of an earlier one, because it does not
 * depend on what that one changes.
 *
 * @param state what the change was planned on
 */
public record EarlyChange<S extends Record, T>(ModuleCall<S, T> call, T state, CallSteps steps) {}
