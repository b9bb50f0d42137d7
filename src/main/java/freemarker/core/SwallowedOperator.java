package freemarker.core;

import freemarker.template.Template;
import java.util.ArrayList;
import java.util.List;

/**
 * An operator that FreeMarker reads as a part of a default: {@code wipe!false && other} is {@code
 * wipe!(false && other)}. FreeMarker has no public syntax tree, which is why this class of plumb is
 * in its package.
 *
 * @param meant the variable with the first operand as its default, in parentheses
 * @param isCondition whether the operator compares or combines truth values
 */
@SuppressWarnings("deprecation") // FreeMarker marks its syntax tree as internal.
public record SwallowedOperator(int line, int column, String meant, boolean isCondition) {

  /** Returns those of a template that has just been parsed. */
  public static List<SwallowedOperator> in(Template template) {
    List<SwallowedOperator> found = new ArrayList<>();
    if (template.getRootTreeNode() != null) {
      collect(template.getRootTreeNode(), found);
    }
    return List.copyOf(found);
  }

  private static void collect(TemplateObject node, List<SwallowedOperator> found) {
    if (node instanceof DefaultToExpression
        && node.getParameterValue(1) instanceof Expression fallback
        && isOperation(fallback)) {
      Expression first = fallback;
      while (isOperation(first)) {
        first = (Expression) first.getParameterValue(0);
      }
      found.add(
          new SwallowedOperator(
              node.getBeginLine(),
              node.getBeginColumn(),
              "(%s!%s)"
                  .formatted(
                      ((Expression) node.getParameterValue(0)).getCanonicalForm(),
                      first.getCanonicalForm()),
              isCondition(fallback)));
    }
    for (int i = 0; i < node.getParameterCount(); i++) {
      if (node.getParameterValue(i) instanceof Expression inner) {
        collect(inner, found);
      }
    }
    if (node instanceof TemplateElement element) {
      for (int i = 0; i < element.getChildCount(); i++) {
        collect(element.getChild(i), found);
      }
    }
  }

  private static boolean isCondition(Expression each) {
    return each instanceof AndExpression
        || each instanceof OrExpression
        || each instanceof ComparisonExpression;
  }

  private static boolean isOperation(Expression each) {
    return isCondition(each)
        || each instanceof AddConcatExpression
        || each instanceof ArithmeticExpression;
  }
}
