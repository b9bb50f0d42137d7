package dev.plumb.prune.leftover;

/** A path that cannot be rendered, with its texts before and after the expressions. */
record OpenPath(String beginning, String end) {

  /** Among arguments of the form {@code key=value}, the last expression may be another one's. */
  static String endOf(String template) {
    return template.contains("=")
        ? ""
        : template.substring(template.lastIndexOf('}') + 1).strip().replaceFirst("/+$", "");
  }

  /** Returns whether it may be a file, or a directory around it. */
  boolean mayLeadTo(String file) {
    return file.startsWith(beginning) && (file + "/").contains(end + "/");
  }
}
