package freemarker.core;

import freemarker.template.Configuration;
import freemarker.template.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A part of a template that FreeMarker reads in another way than its author probably means.
 * FreeMarker has no public syntax tree, which is why this class of plumb is in its package.
 *
 * @param meant what to write instead, if that depends on the template
 * @param computed how to write a default that is meant as a whole
 */
@SuppressWarnings("deprecation") // FreeMarker marks its syntax tree as internal.
public record Misreading(Trap trap, int line, int column, String meant, String computed) {

  /** What FreeMarker does. */
  public enum Trap {
    /** {@code wipe!false && other} is {@code wipe!(false && other)}. */
    DEFAULT_TAKES_CONDITION,
    /** The same for {@code port!80 + 1}, {@code name!"a"?upper_case} and {@code a!b && c}. */
    DEFAULT_TAKES_CALCULATION,
    /** {@code <#if all || count > 2>} ends at its first {@code >}. */
    COMPARISON_ENDS_TAG
  }

  private static final Pattern REST_OF_TAG = Pattern.compile("=? *[\\w.?]+[^<>\\n]{0,200}>");

  /** Without a space before it, a redirection such as {@code 2>/dev/null} is more likely. */
  private static final Pattern NUMBER = Pattern.compile("=? *\\d+ *>(?! ?[/&$])");

  /** Returns those of a template that has just been parsed. */
  public static List<Misreading> in(Template template) {
    List<Misreading> found = new ArrayList<>();
    if (template.getRootTreeNode() != null) {
      collect(template.getRootTreeNode(), found);
    }
    return List.copyOf(found);
  }

  private static void collect(TemplateObject node, List<Misreading> found) {
    if (node instanceof DefaultToExpression
        && node.getParameterValue(1) instanceof Expression fallback) {
      ofDefault((Expression) node.getParameterValue(0), fallback).ifPresent(found::add);
    }
    if (node instanceof TemplateElement block && endsEarly(block)) {
      found.add(
          new Misreading(
              Trap.COMPARISON_ENDS_TAG, block.getBeginLine(), block.getBeginColumn(), "", ""));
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

  private static Optional<Misreading> ofDefault(Expression variable, Expression fallback) {
    Expression first = fallback;
    while (isOperation(first)) {
      first = (Expression) first.getParameterValue(0);
    }
    Expression target = first;
    boolean hasBuiltIn = false;
    while (target instanceof BuiltIn || target instanceof MethodCall) {
      hasBuiltIn |= target instanceof BuiltIn;
      target = (Expression) target.getParameterValue(0);
    }
    if (!hasBuiltIn && !isOperation(fallback)) {
      return Optional.empty();
    }
    Trap trap =
        // In "a!b && c", the whole default can be meant.
        isCondition(fallback) && target.isLiteral()
            ? Trap.DEFAULT_TAKES_CONDITION
            : Trap.DEFAULT_TAKES_CALCULATION;
    String operand = (hasBuiltIn ? target : first).getCanonicalForm();
    String whole = fallback.getCanonicalForm();
    return Optional.of(
        new Misreading(
            trap,
            variable.getBeginLine(),
            variable.getBeginColumn(),
            "(%s!%s)%s"
                .formatted(
                    variable.getCanonicalForm(),
                    operand,
                    whole.startsWith(operand) ? whole.substring(operand.length()) : ""),
            "%s!(%s)".formatted(variable.getCanonicalForm(), whole)));
  }

  /** In another condition, the number that is left of the comparison is an error. */
  private static boolean endsEarly(TemplateElement tag) {
    if (tag.getTemplate() != null
        && tag.getTemplate().getActualTagSyntax() == Configuration.SQUARE_BRACKET_TAG_SYNTAX) {
      return false;
    }
    if (tag instanceof ConditionalBlock block
        && block.condition instanceof OrExpression condition) {
      return block.getChildCount() > 0 && continues(condition, block.getChild(0));
    }
    return tag instanceof Assignment
        && tag.getParameterValue(2) instanceof Expression value
        && continues(value, tag.nextSibling());
  }

  private static boolean continues(Expression last, TemplateElement next) {
    if (!(next instanceof TextBlock text) || text.getBeginLine() != last.getEndLine()) {
      return false;
    }
    boolean followsSpace = text.getBeginColumn() > last.getEndColumn() + 2;
    return (followsSpace ? REST_OF_TAG : NUMBER)
        .matcher((String) text.getParameterValue(0))
        .lookingAt();
  }

  private static boolean isCondition(Expression each) {
    return each instanceof AndExpression
        || each instanceof OrExpression
        || each instanceof ComparisonExpression;
  }

  private static boolean isOperation(Expression each) {
    return isCondition(each)
        || each instanceof AddConcatExpression
        || each instanceof ArithmeticExpression
        || each instanceof Range;
  }
}
