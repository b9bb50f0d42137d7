package freemarker.core;

import freemarker.template.SimpleScalar;
import freemarker.template.Template;
import freemarker.template.TemplateDateModel;
import freemarker.template.TemplateException;
import freemarker.template.TemplateMethodModelEx;
import freemarker.template.TemplateModel;
import freemarker.template.TemplateModelException;
import freemarker.template.TemplateNumberModel;
import freemarker.template.TemplateSequenceModel;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reports the work of a template before FreeMarker does it, so that it can be limited. FreeMarker
 * has no limits and no public way to add them, which is why this class of plumb is in its package.
 */
@SuppressWarnings("deprecation") // FreeMarker marks its syntax tree as internal.
public final class TemplateGuard {

  /** Counts the work. Each method throws to end the template. */
  public interface Meter {
    /** Precedes each round of a loop. */
    void step();

    /** Precedes each call of a macro or function. */
    void call();

    /** Precedes a built-in that visits all numbers of a range. */
    void range(int size);

    /** Follows the assignment of a string. */
    void assigned(int length);

    /** Precedes the padding of a text to a length. */
    void padding(long length);

    /**
     * Precedes the use of a regular expression.
     *
     * @param whole whether it will also be matched against the whole text
     */
    void search(Pattern pattern, String text, boolean whole);
  }

  private static final Object METER = new Object();
  private static final Object CLOCK = new Object();

  /** Replaces {@code .now}, which reads the clock by itself. */
  private static final TemplateDateModel NOW =
      new TemplateDateModel() {
        @Override
        public Date getAsDate() {
          return Date.from((Instant) Environment.getCurrentEnvironment().getCustomState(CLOCK));
        }

        @Override
        public int getDateType() {
          return DATETIME;
        }
      };

  static {
    Map<String, Supplier<BuiltInForString>> guarded =
        Map.of(
            "left_pad", () -> new BuiltInsForStringsBasic.padBI(true),
            "right_pad", () -> new BuiltInsForStringsBasic.padBI(false),
            "matches", BuiltInsForStringsRegexp.matchesBI::new,
            "replace", BuiltInsForStringsRegexp.replace_reBI::new,
            "split", BuiltInsForStringsBasic.split_BI::new,
            "keep_after", BuiltInsForStringsBasic.keep_afterBI::new,
            "keep_after_last", BuiltInsForStringsBasic.keep_after_lastBI::new,
            "keep_before", BuiltInsForStringsBasic.keep_beforeBI::new,
            "keep_before_last", BuiltInsForStringsBasic.keep_before_lastBI::new);
    guarded.forEach((name, original) -> {
      BuiltIn prototype = BuiltIn.BUILT_INS_BY_NAME.get(name);
      BuiltIn replacement = new Guarded(name, original);
      // Each built-in also has a name in camel case.
      BuiltIn.BUILT_INS_BY_NAME.replaceAll((_, it) -> it.equals(prototype) ? replacement : it);
    });
  }

  private TemplateGuard() {}

  /** Must be called before a template is parsed. It only initializes this class. */
  public static void install() {}

  /** Makes the templates of an environment report to a meter. */
  public static void meter(Environment environment, Meter meter) {
    environment.setCustomState(METER, meter);
  }

  /** Sets the value of {@code .now} in the templates of an environment. */
  public static void time(Environment environment, Instant now) {
    environment.setCustomState(CLOCK, now);
  }

  private static Meter meter(Environment environment) {
    return (Meter) environment.getCustomState(METER);
  }

  /** Adds the reports to a template that has just been parsed. */
  public static Template instrument(Template template) {
    instrument(template.getRootTreeNode());
    return template;
  }

  private static void instrument(TemplateElement element) {
    if (element == null) {
      return;
    }
    guardExpressions(element);
    for (int i = 0; i < element.getChildCount(); i++) {
      TemplateElement child = element.getChild(i);
      instrument(child);
      if (!(element instanceof AssignmentInstruction) && !assignedNames(child).isEmpty()) {
        Checkpoint after = new Checkpoint(assignedNames(child));
        after.copyLocationFrom(child);
        element.addChild(++i, after);
      }
    }
    if (element.isNestedBlockRepeater() || element instanceof Macro) {
      Checkpoint step = new Checkpoint(List.of());
      step.copyLocationFrom(element);
      element.addChild(0, step);
    }
  }

  private static List<String> assignedNames(TemplateElement element) {
    if (element instanceof AssignmentInstruction) {
      return IntStream.range(0, element.getChildCount())
          .mapToObj(i -> assignedNames(element.getChild(i)).getFirst())
          .toList();
    }
    return element instanceof Assignment || element instanceof BlockAssignment
        ? List.of((String) element.getParameterValue(0))
        : List.of();
  }

  private static void guardExpressions(TemplateObject node) {
    // The parameters of a string are its interpolations.
    for (int i = 0; i < node.getParameterCount(); i++) {
      if (node.getParameterValue(i) instanceof TemplateObject inner) {
        guardExpressions(inner);
      }
    }
    if (node instanceof BuiltinVariable variable && variable.getCanonicalForm().equals(".now")) {
      variable.constantValue = NOW;
    }
    if (node instanceof BuiltIn builtIn
        && builtIn.target instanceof ParentheticalExpression inner
        && inner.getNestedExpression() instanceof Range
        && !List.of("size", "first", "last", "take_while", "takeWhile").contains(builtIn.key)) {
      builtIn.target =
          new ObservedExpression(
              inner,
              environment -> {
                TemplateModel range = inner.eval(environment);
                meter(environment).range(((TemplateSequenceModel) range).size());
                return range;
              });
    }
    Operands.instrument(node);
  }

  @SuppressWarnings("unchecked") // The inherited method children() has a raw type.
  private static final class Checkpoint extends TemplateElement {
    /** The variables that the previous element has set; empty at the beginning of a body. */
    private final List<String> assigned;

    Checkpoint(List<String> assigned) {
      this.assigned = assigned;
    }

    @Override
    TemplateElement[] accept(Environment environment) throws TemplateException {
      if (!assigned.isEmpty()) {
        for (String name : assigned) {
          if (environment.getVariable(name) instanceof SimpleScalar text) {
            meter(environment).assigned(text.getAsString().length());
          }
        }
      } else if (getParentElement() instanceof Macro) {
        meter(environment).call();
      } else {
        meter(environment).step();
      }
      return null;
    }

    @Override
    protected String dump(boolean canonical) {
      return "";
    }

    @Override
    String getNodeTypeSymbol() {
      return "#step";
    }

    @Override
    int getParameterCount() {
      return 0;
    }

    @Override
    Object getParameterValue(int index) {
      throw new IndexOutOfBoundsException(index);
    }

    @Override
    ParameterRole getParameterRole(int index) {
      throw new IndexOutOfBoundsException(index);
    }

    @Override
    boolean isNestedBlockRepeater() {
      return false;
    }
  }

  /** A built-in for texts that reports its arguments first. */
  private static final class Guarded extends BuiltInForString {
    private final String name;
    private final Supplier<BuiltInForString> original;

    Guarded(String name, Supplier<BuiltInForString> original) {
      this.name = name;
      this.original = original;
    }

    @Override
    TemplateModel calculateResult(String text, Environment environment) throws TemplateException {
      BuiltInForString builtIn = original.get();
      builtIn.key = key;
      builtIn.target = target;
      TemplateModel method = builtIn.calculateResult(text, environment);
      if (method instanceof TemplateMethodModelEx modern) {
        TemplateMethodModelEx guarded =
            arguments -> modern.exec(report(text, arguments, meter(environment)));
        return guarded;
      }
      // FreeMarker converts the arguments of the older kind of method to texts.
      freemarker.template.TemplateMethodModel older =
          (freemarker.template.TemplateMethodModel) method;
      freemarker.template.TemplateMethodModel guarded =
          arguments -> older.exec(report(text, arguments, meter(environment)));
      return guarded;
    }

    /** Java throws an unchecked exception for a reference to a group that does not exist. */
    private static void checkGroups(Pattern pattern, String text, String replacement)
        throws TemplateModelException {
      if (replacement.indexOf('$') >= 0) {
        try {
          String _ = pattern.matcher(text).replaceFirst(replacement);
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
          throw new TemplateModelException(
              "A \"$\" in the replacement refers to no group of the regular expression. For a dollar sign, write \\\\$.",
              e);
        }
      }
    }

    private String text(List<?> arguments, int index) throws TemplateModelException {
      return arguments.get(index) instanceof String text
          ? text
          : getStringMethodArg(arguments, index);
    }

    private List<?> report(String text, List<?> arguments, Meter meter)
        throws TemplateModelException {
      if (arguments.isEmpty()) {
        return arguments;
      }
      if (name.endsWith("_pad")) {
        if (arguments.getFirst() instanceof TemplateNumberModel length) {
          meter.padding(length.getAsNumber().longValue());
        }
        return arguments;
      }
      int at = name.equals("replace") ? 2 : 1;
      long flags = arguments.size() > at ? RegexpHelper.parseFlagString(text(arguments, at)) : 0;
      boolean matches = name.equals("matches");
      if (matches || (flags & RegexpHelper.RE_FLAG_REGEXP) != 0) {
        Pattern pattern = RegexpHelper.getPattern(text(arguments, 0), (int) flags);
        meter.search(pattern, text, matches);
        if (name.equals("replace")) {
          checkGroups(pattern, text, text(arguments, 1));
        }
      }
      return arguments;
    }
  }
}
