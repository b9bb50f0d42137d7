package dev.plumb.lab;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives each test of a class {@link OnTheLab} these hosts, new, and no others. A method's
 * annotation replaces that of its class.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface NewHosts {

  String[] value();

  /** The hosts boot from a layer with these and apt's lists. Each other list costs a layer. */
  String[] packages() default {};
}
