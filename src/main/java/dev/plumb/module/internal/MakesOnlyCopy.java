package dev.plumb.module.internal;

/** A spec whose new files no later run may be able to make again: keys, and backups. */
public interface MakesOnlyCopy {}
