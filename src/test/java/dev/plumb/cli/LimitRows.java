package dev.plumb.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Names the rows of docs/reference/limits.md that a test tries, by how they begin. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface LimitRows {
  String[] value();
}
