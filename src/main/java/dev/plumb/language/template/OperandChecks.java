package dev.plumb.language.template;

import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.Value;
import dev.plumb.value.WrittenScalars;
import freemarker.core.Operands;
import freemarker.core.Operands.Operand;
import freemarker.template.SimpleSequence;
import freemarker.template.TemplateBooleanModel;
import freemarker.template.TemplateModel;
import freemarker.template.TemplateModelException;
import freemarker.template.TemplateNumberModel;
import freemarker.template.TemplateScalarModel;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses an expression in which the type of a value gives an operator of FreeMarker another
 * meaning. The errors have no values, which may be secret.
 *
 * @param shift the number of columns added to the first line for FreeMarker
 */
record OperandChecks(TemplateSource written, int shift, Rendering rendering)
    implements Operands.Observer {

  private static final Pattern DIGITS = Pattern.compile("-?\\d{1,18}(\\.\\d{1,18})?([eE]\\d\\d?)?");
  private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,17})(\\.\\d{0,17}[1-9])?");

  @Override
  public Optional<Number> added(Operand operand, Operand other) {
    boolean toNumber = other.value() instanceof TemplateNumberModel;
    if (other.value() instanceof TemplateScalarModel) {
      inserted(operand.value());
    }
    if (operand.value() instanceof TemplateBooleanModel
        && (toNumber || other.value() instanceof TemplateBooleanModel)) {
      refuse(
          operand,
          "\"%s\" is true or false, so \"+\" appends that word. To count it, replace it with:",
          "(%s)?then(1, 0)");
    }
    if (!(operand.value() instanceof Models.OfText(Value.Text text)) || !isDigits(text)) {
      return Optional.empty();
    }
    // Nobody appends a constant number, and this option cannot set anything but a string.
    if (toNumber && other.isLiteral() && isUntyped(text) && NUMBER.matcher(text.text()).matches()) {
      return Optional.of(new BigDecimal(text.text()));
    }
    if (toNumber
        || (isUntyped(text)
            && other.value() instanceof Models.OfText(Value.Text more)
            && isDigits(more))) {
      refuse(
          operand,
          "\"%s\" is a string of digits, so \"+\" appends: \"4\" + 1 is 41. To append, begin with \"\" +. To add, replace it with:",
          "%s?number");
    }
    return Optional.empty();
  }

  private static boolean isDigits(Value.Text text) {
    return DIGITS.matcher(text.text()).matches();
  }

  /** Returns whether a value comes from {@code -e NAME=VALUE}. */
  static boolean isUntyped(Value.Text text) {
    SourceText source = text.place().source();
    return source.name().equals(ProblemKind.EXTRA_VARS)
        && !source.text().stripLeading().startsWith("{");
  }

  @Override
  public void inserted(@Nullable TemplateModel value) {
    if (value instanceof Models.OfItems joined) {
      joined.value().list().forEach(rendering::inserted);
    } else if (value instanceof Models.ValueModel held) {
      rendering.inserted(held.value());
    }
  }

  @Override
  public Optional<String> formatted(Operand operand) {
    if (operand.value() instanceof Models.OfNumber(Value.Num number)) {
      Optional<String> typed = WrittenScalars.typed(number);
      if (typed.filter(digits -> digits.matches("0\\d+")).isPresent()) {
        refuse(
            operand,
            "\"%s\" begins with 0, so ?c writes it as an octal number's value. For its digits, write:",
            "%s");
      }
      // Zeros at the end are valid in each format.
      return typed.filter(digits -> digits.matches("[1-9]\\d*\\.\\d+"));
    }
    if (operand.value() instanceof Models.OfText(Value.Text text)
        && isUntyped(text)
        && (isDigits(text) || text.text().matches("true|false"))) {
      refuse(
          operand,
          "\"%s\" is a string, as -e NAME=VALUE sets it, so ?c puts it in quotes. Remove ?c, or replace the name with:",
          isDigits(text) ? "%s?number" : "bool(%s)");
    }
    return Optional.empty();
  }

  @Override
  public void notFound(Operand list, TemplateModel sought) {
    List<Value> items = new ArrayList<>();
    if (list.value() instanceof Models.OfItems held) {
      items = held.value().list();
    } else if (list.value() instanceof SimpleSequence literal) {
      try {
        for (int i = 0; i < literal.size(); i++) {
          items.add(scalar(literal.get(i)));
        }
      } catch (TemplateModelException e) {
        throw new IllegalStateException("A list has no item. This is a bug in plumb.", e);
      }
    }
    notFound(items, scalar(sought), place(list));
  }

  /** Refuses a search in a list that has a value only with another type. */
  void notFound(List<Value> items, Value sought, Place place) {
    boolean mayHaveOtherType =
        sought instanceof Value.Text text ? isDigits(text) : sought instanceof Value.Num;
    if (mayHaveOtherType
        && items.stream()
            .anyMatch(item -> item.isScalar() && item.toString().equals(sought.toString()))) {
      refuse(
          place,
          "The list has this value, but with another type, and a number never equals a string. Convert the value with ?number or ?c.");
    }
  }

  private Value scalar(@Nullable TemplateModel model) {
    return model instanceof TemplateScalarModel || model instanceof TemplateNumberModel
        ? ResultConverter.value(model, written, rendering)
        : Value.nothing();
  }

  private void refuse(Operand operand, String problem, String replacement) {
    TemplateSource source = rendering.included().getOrDefault(operand.template(), written);
    refuse(
        place(operand),
        problem.formatted(operand.code())
            + "\n    "
            + source.pasteable(replacement.formatted(operand.code())));
  }

  private void refuse(Place place, String detail) {
    rendering.refuse(List.of(LintRule.MIXED_OPERANDS.mistake(place, detail)));
  }

  /** Returns the place of the interpolation or directive that calls a function. */
  Place current() {
    return written.kind() == TemplateSource.Kind.FILE
        ? place(Operands.running(), 1)
        : written.place();
  }

  private Place place(Operand operand) {
    return place(operand, operand.code().length());
  }

  private Place place(Operand operand, int length) {
    TemplateSource part = rendering.included().get(operand.template());
    int column = operand.column() - (part == null && operand.line() == 1 ? shift : 0);
    return (part == null ? written : part).placeAt(operand.line(), column, length);
  }
}
