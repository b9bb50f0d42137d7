package dev.plumb.module.internal;

import java.util.Set;

/**
 * The built-in modules, keywords and functions that yield to a project's own of the same name. All
 * others are reserved. Each new name belongs here, because a project may have it already.
 */
public final class YieldingNames {

  private static final Set<String> NAMES =
      Set.of(
          "fact_path",
          "lookahead",
          "mask_secrets",
          "register_secret",
          "rolling_service",
          "validate_argspec",
          "web_health");

  private YieldingNames() {}

  public static boolean contains(String name) {
    return NAMES.contains(name);
  }
}
