/**
 * Reads YAML into {@link dev.plumb.value.Value}s that know their places; the only place that
 * imports SnakeYAML.
 */
@NullMarked
package dev.plumb.yaml;

import org.jspecify.annotations.NullMarked;
