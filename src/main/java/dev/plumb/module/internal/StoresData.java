package dev.plumb.module.internal;

/** A module whose changes are in a database, so that former files may not fit them. */
public interface StoresData {}
