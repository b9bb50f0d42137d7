package dev.plumb.module.internal;

import dev.plumb.state.Probe;
import java.util.Optional;

/**
 * The state of a module that finds its questions in the answers to earlier ones.
 *
 * @param next if present, its reading replaces this one
 */
public record Rounds<T>(T found, Optional<Probe<Rounds<T>>> next) {}
