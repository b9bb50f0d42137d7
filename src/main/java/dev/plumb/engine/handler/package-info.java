/**
 * Handlers. A task's {@link dev.plumb.engine.handler.Notification} notifies them; {@link
 * dev.plumb.engine.handler.PlayHandlers} finds and runs them; markers on the host let them survive
 * an aborted run.
 */
@NullMarked
package dev.plumb.engine.handler;

import org.jspecify.annotations.NullMarked;
