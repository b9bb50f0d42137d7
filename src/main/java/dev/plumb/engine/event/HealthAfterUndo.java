package dev.plumb.engine.event;

/** The numbers of health checks that have passed on an undone host, and that it has answered. */
public record HealthAfterUndo(int passed, int answered) {}
