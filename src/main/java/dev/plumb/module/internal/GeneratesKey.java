package dev.plumb.module.internal;

/** A spec whose files have random content, which no later run can make again. */
public interface GeneratesKey {}
