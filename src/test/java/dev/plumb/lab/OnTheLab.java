package dev.plumb.lab;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test class that runs on the tests' lab. The class starts with new hosts, which its tests
 * share unless it has {@link NewHosts}. Where no lab can be made, it is skipped with a message.
 *
 * <p>The gate runs the tests with the tag {@code gate}, and {@code system-tests/java} the others.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Tag("lab")
@ExtendWith(LabExtension.class)
public @interface OnTheLab {

  String[] hosts() default {"node0", "node1", "node2"};

  /** As {@link NewHosts#packages}. */
  String[] packages() default {};

  /**
   * Whether {@link LabHosts#plumb} runs without settings. Otherwise it has only the protections
   * that a test asks for, so that the test can tell their work from that of a module.
   */
  boolean withDefaults() default false;
}
