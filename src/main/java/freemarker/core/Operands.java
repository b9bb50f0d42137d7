package freemarker.core;

import freemarker.template.SimpleNumber;
import freemarker.template.SimpleScalar;
import freemarker.template.SimpleSequence;
import freemarker.template.TemplateBooleanModel;
import freemarker.template.TemplateHashModel;
import freemarker.template.TemplateMethodModelEx;
import freemarker.template.TemplateModel;
import freemarker.template.TemplateModelException;
import freemarker.template.TemplateNumberModel;
import freemarker.template.TemplateScalarModel;
import freemarker.template.TemplateSequenceModel;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Shows plumb the values that FreeMarker converts silently. FreeMarker has no public way to do
 * that, which is why this class of plumb is in its package.
 */
@SuppressWarnings("deprecation") // FreeMarker marks its syntax tree as internal.
public final class Operands {

  /** Judges the values of a running template. */
  public interface Observer {
    /** Returns the number that an operand of a sum stands for, if it is a string. */
    Optional<Number> added(Operand operand, Operand other);

    /** Precedes the insertion of a value into a text. */
    void inserted(@Nullable TemplateModel value);

    /** Precedes {@code ?c}. Returns the digits to write for a number, if not the usual ones. */
    Optional<String> formatted(Operand operand);

    /** Follows a search that has found nothing. */
    void notFound(Operand list, TemplateModel sought);
  }

  /** One of plumb's functions, which is no variable. */
  public interface GlobalFunction extends TemplateMethodModelEx {}

  /** An expression and its value. */
  public static final class Operand {
    private final TemplateObject expression;
    private final @Nullable TemplateModel value;

    Operand(TemplateObject expression, @Nullable TemplateModel value) {
      this.expression = expression;
      this.value = value;
    }

    public @Nullable TemplateModel value() {
      return value;
    }

    public boolean isLiteral() {
      return expression instanceof Expression code && code.isLiteral();
    }

    public String code() {
      return expression.getCanonicalForm();
    }

    /** Returns the name of its template if that is included. */
    public @Nullable String template() {
      return expression.getTemplate().getSourceName();
    }

    public int line() {
      return expression.getBeginLine();
    }

    public int column() {
      return expression.getBeginColumn();
    }
  }

  private static final Object OBSERVER = new Object();

  /** What the first operand leaves for the second, which FreeMarker evaluates right after it. */
  private static final Object HANDED_OVER = new Object();

  private Operands() {}

  public static void observe(Environment environment, Observer observer) {
    environment.setCustomState(OBSERVER, observer);
  }

  /** Returns the interpolation or directive that this thread is processing. */
  public static Operand running() {
    TemplateElement element = Environment.getCurrentEnvironment().getInstructionStackSnapshot()[0];
    return new Operand(element, null);
  }

  private static Observer observer(Environment environment) {
    return (Observer) environment.getCustomState(OBSERVER);
  }

  /** Instruments a node of a template that has just been parsed, but not those below it. */
  static void instrument(TemplateObject node) {
    if (node instanceof Expression constant && constant.constantValue != null) {
      return;
    }
    if (node instanceof ExistsExpression) {
      hideFunction(node, ExistsExpression.class, "exp");
    } else if (node instanceof DefaultToExpression) {
      hideFunction(node, DefaultToExpression.class, "lho");
    } else if (node instanceof Dot) {
      hideFunction(node, Dot.class, "target");
    } else if (node instanceof DynamicKeyName) {
      hideFunction(node, DynamicKeyName.class, "target");
      acceptNumberAsKey(node);
    } else if (node instanceof AddConcatExpression) {
      observeSum(node);
    } else if (node instanceof DollarVariable) {
      observeInsertion(node);
    } else if (node instanceof BuiltIn builtIn) {
      instrument(builtIn);
    } else if (node instanceof MethodCall
        && node.getParameterValue(0) instanceof BuiltIn search
        && search.key.equals("seq_contains")) {
      observeSearch(node, search);
    }
  }

  private static void instrument(BuiltIn builtIn) {
    if (!List.of("with_args", "withArgs", "with_args_last", "withArgsLast", "is_method", "isMethod")
        .contains(builtIn.key)) {
      hideFunction(builtIn, BuiltIn.class, "target");
    }
    if (builtIn instanceof BuiltInForString || builtIn.key.equals("join")) {
      Expression text = builtIn.target;
      builtIn.target =
          new ObservedExpression(
              text,
              environment -> {
                TemplateModel value = text.eval(environment);
                observer(environment).inserted(value);
                // Other sequences are ranges, or can be read only once.
                if (value instanceof TemplateSequenceModel items
                    && (items instanceof SimpleSequence
                        || items instanceof CollectionAndSequence)) {
                  for (int i = 0; i < items.size(); i++) {
                    observer(environment).inserted(items.get(i));
                  }
                }
                return value;
              });
    }
    if (builtIn.key.equals("map")
        && builtIn.getParameterValue(2) instanceof LocalLambdaExpression lambda) {
      // FreeMarker's own error does not name what is missing.
      Expression body = get(lambda, LocalLambdaExpression.class, "rho");
      set(
          lambda,
          LocalLambdaExpression.class,
          "rho",
          environment -> {
            TemplateModel value = body.eval(environment);
            body.assertNonNull(value, environment);
            return value;
          });
    }
    if (builtIn.key.equals("c")) {
      Expression target = builtIn.target;
      builtIn.target =
          new ObservedExpression(
              target,
              environment -> {
                TemplateModel value = target.eval(environment);
                Optional<String> digits =
                    observer(environment).formatted(new Operand(target, value));
                return digits.isPresent() ? new SimpleNumber(asWritten(digits.get())) : value;
              });
    }
  }

  /** FreeMarker strips the zeros of a decimal number before it prints it. */
  private static Number asWritten(String digits) {
    return new BigDecimal(digits) {
      private static final long serialVersionUID = 1L;

      @Override
      public BigDecimal stripTrailingZeros() {
        return this;
      }
    };
  }

  /** Makes a name undefined where only a function has it. */
  private static void hideFunction(Object node, Class<?> type, String field) {
    Expression operand = get(node, type, field);
    if (operand instanceof ParentheticalExpression) {
      hideFunction(operand, ParentheticalExpression.class, "nested");
    } else if (operand instanceof Identifier
        || ((operand instanceof Dot || operand instanceof DynamicKeyName)
            && operand.getParameterValue(0) instanceof BuiltinVariable)) {
      set(
          node,
          type,
          field,
          environment -> {
            TemplateModel value = operand.eval(environment);
            return value instanceof GlobalFunction && !isAssigned(operand, environment)
                ? null
                : value;
          });
    }
  }

  /** A variable or a parameter of the template can hold a function. */
  private static boolean isAssigned(Expression operand, Environment environment)
      throws TemplateModelException {
    return operand instanceof Identifier identifier
        && (environment.getLocalVariable(identifier.getName()) != null
            || environment.getCurrentNamespace().containsKey(identifier.getName())
            || environment.getGlobalNamespace().containsKey(identifier.getName()));
  }

  /** The keys of mappings are strings, also those that YAML writes as numbers. */
  private static void acceptNumberAsKey(Object node) {
    Expression target = get(node, DynamicKeyName.class, "target");
    Expression key = get(node, DynamicKeyName.class, "keyExpression");
    if (key instanceof StringLiteral || key instanceof Range || target instanceof BuiltinVariable) {
      return;
    }
    set(
        node,
        DynamicKeyName.class,
        "target",
        environment -> {
          TemplateModel container = target.eval(environment);
          environment.setCustomState(HANDED_OVER, container);
          return container;
        });
    set(
        node,
        DynamicKeyName.class,
        "keyExpression",
        environment -> {
          Object container = environment.getCustomState(HANDED_OVER);
          TemplateModel value = key.eval(environment);
          return container instanceof TemplateHashModel
                  && !(container instanceof TemplateSequenceModel)
                  && !(container instanceof TemplateScalarModel)
                  && value instanceof TemplateNumberModel
              ? new SimpleScalar(EvalUtil.coerceModelToPlainText(value, key, null, environment))
              : value;
        });
  }

  private static void observeSum(Object node) {
    Expression left = get(node, AddConcatExpression.class, "left");
    Expression right = get(node, AddConcatExpression.class, "right");
    set(
        node,
        AddConcatExpression.class,
        "left",
        environment -> {
          Operand first = new Operand(left, left.eval(environment));
          Operand second = new Operand(right, right.eval(environment));
          TemplateModel result = summand(first, second, environment);
          environment.setCustomState(HANDED_OVER, summand(second, first, environment));
          return result;
        });
    set(
        node,
        AddConcatExpression.class,
        "right",
        environment -> (TemplateModel) environment.getCustomState(HANDED_OVER));
  }

  private static @Nullable TemplateModel summand(
      Operand operand, Operand other, Environment environment) {
    Optional<Number> number = observer(environment).added(operand, other);
    return number.isPresent() ? new SimpleNumber(number.get()) : operand.value;
  }

  private static void observeInsertion(Object node) {
    Expression inserted = get(node, DollarVariable.class, "escapedExpression");
    set(
        node,
        DollarVariable.class,
        "escapedExpression",
        environment -> {
          TemplateModel value = inserted.eval(environment);
          observer(environment).inserted(value);
          return value;
        });
  }

  private static void observeSearch(Object call, BuiltIn search) {
    Expression list = search.target;
    search.target =
        new ObservedExpression(
            list,
            environment -> {
              TemplateModel items = list.eval(environment);
              environment.setCustomState(HANDED_OVER, items);
              return items;
            });
    set(
        call,
        MethodCall.class,
        "target",
        environment -> {
          TemplateMethodModelEx method = (TemplateMethodModelEx) search.eval(environment);
          Operand items =
              new Operand(list, (TemplateModel) environment.getCustomState(HANDED_OVER));
          TemplateMethodModelEx observed =
              arguments -> {
                Object found = method.exec(arguments);
                if (TemplateBooleanModel.FALSE.equals(found)
                    && arguments.get(0) instanceof TemplateModel sought) {
                  observer(environment).notFound(items, sought);
                }
                return found;
              };
          return observed;
        });
  }

  private static Expression get(Object node, Class<?> type, String name) {
    try {
      return (Expression) field(type, name).get(node);
    } catch (ReflectiveOperationException e) {
      throw changed(e);
    }
  }

  private static void set(
      Object node, Class<?> type, String name, ObservedExpression.Evaluation evaluation) {
    try {
      field(type, name).set(node, new ObservedExpression(get(node, type, name), evaluation));
    } catch (ReflectiveOperationException e) {
      throw changed(e);
    }
  }

  private static Field field(Class<?> type, String name) throws NoSuchFieldException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private static LinkageError changed(ReflectiveOperationException cause) {
    return new LinkageError("FreeMarker has changed its operators. This is a bug in plumb.", cause);
  }
}
