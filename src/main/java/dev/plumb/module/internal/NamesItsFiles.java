package dev.plumb.module.internal;

/** A module whose author lists its files in the footprint, although programs change them. */
public interface NamesItsFiles {}
