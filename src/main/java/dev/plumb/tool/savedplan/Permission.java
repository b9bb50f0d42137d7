package dev.plumb.tool.savedplan;

/** What the options of an apply let a plan do beyond its known changes, in ascending order. */
enum Permission {
  STRICT(""),
  /** Unknown results with the arguments that the plan shows, and consequences. */
  DECLARED("--allow-declared"),
  /** Also unknown arguments and tasks. */
  UNKNOWN("--allow-unknown");

  private final String option;

  Permission(String option) {
    this.option = option;
  }

  static Permission of(PlanUse.Apply use) {
    return use.allowUnknown() ? UNKNOWN : use.allowDeclared() ? DECLARED : STRICT;
  }

  String option() {
    return option;
  }
}
