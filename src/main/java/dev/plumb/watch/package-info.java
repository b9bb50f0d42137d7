/**
 * {@code plumb watch}: checks a project on an interval, publishes the result, and repairs drift.
 * Read {@link dev.plumb.watch.Watcher} first. No other command loads this package.
 */
@NullMarked
package dev.plumb.watch;

import org.jspecify.annotations.NullMarked;
