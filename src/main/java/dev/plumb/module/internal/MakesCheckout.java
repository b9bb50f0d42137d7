package dev.plumb.module.internal;

/** A spec whose task clones a repository, and changes only the paths of its footprint. */
public interface MakesCheckout {}
