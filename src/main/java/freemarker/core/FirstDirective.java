package freemarker.core;

import freemarker.template.Template;

/**
 * Removes the indentation of a template's first directive. FreeMarker leaves out lines without
 * output, but never trims a template's first text, which ends with that indentation.
 */
@SuppressWarnings("deprecation") // FreeMarker marks its syntax tree as internal.
public final class FirstDirective {
  private FirstDirective() {}

  /** Corrects a template that has just been parsed. */
  public static void unindent(Template template) {
    if (!(template.getRootTreeNode() instanceof MixedContent root)
        || root.getChildCount() < 2
        || !(root.getChild(0) instanceof TextBlock first)
        || first.getBeginLine() != 1
        || first.getBeginColumn() != 1) {
      return;
    }
    String text = (String) first.getParameterValue(0);
    int start = Math.max(text.lastIndexOf('\n'), text.lastIndexOf('\r')) + 1;
    int line = first.getEndLine();
    if (start == text.length()
        || !text.substring(start).isBlank()
        || template.getSource(1, line, Integer.MAX_VALUE / 2, line).contains("<#nt")) {
      return;
    }
    for (TemplateElement next = first.nextTerminalNode();
        next != null && next.getBeginLine() == line;
        next = next.nextTerminalNode()) {
      if (next.heedsTrailingWhitespace()) {
        return;
      }
    }
    first.replaceText(text.substring(0, start));
  }
}
