package dev.plumb.module.internal;

/** A module that fails whenever it runs, so that the condition of its task is a test. */
public interface AlwaysFails {}
