package dev.plumb.module.internal;

/** Tells plumb's own modules from those of jars, YAML files and Ansible. */
public final class BuiltIn {

  private BuiltIn() {}

  public static boolean hasSpec(Class<?> spec) {
    return spec.getPackageName().startsWith("dev.plumb.builtin.");
  }
}
