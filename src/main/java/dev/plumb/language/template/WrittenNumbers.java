package dev.plumb.language.template;

import dev.plumb.diagnostic.Place;
import dev.plumb.value.Value;
import dev.plumb.value.WrittenScalars;
import freemarker.core.Environment;
import freemarker.core.TemplateNumberFormat;
import freemarker.core.TemplateNumberFormatFactory;
import freemarker.template.TemplateModelException;
import freemarker.template.TemplateNumberModel;
import java.util.Locale;

/**
 * Prints numbers without grouping and exponents. A variable with the value 8.0 or 1.10 keeps its
 * digits: it is usually a version. Computed numbers have no zeros at the end.
 */
final class WrittenNumbers extends TemplateNumberFormatFactory {

  @Override
  public TemplateNumberFormat get(String parameters, Locale locale, Environment environment) {
    return new TemplateNumberFormat() {
      @Override
      public String formatToPlainText(TemplateNumberModel model) throws TemplateModelException {
        return model instanceof Models.OfNumber(Value.Num number)
            ? WrittenScalars.typed(number).orElseGet(() -> text(number))
            : plain(model.getAsNumber());
      }

      @Override
      public boolean isLocaleBound() {
        return false;
      }

      @Override
      public String getDescription() {
        return "numbers as they are written";
      }
    };
  }

  private static String text(Value.Num number) {
    if (number.exact() instanceof Long whole) {
      return whole.toString();
    }
    String text = plain(number.number());
    return number.number().scale() > 0 && !text.contains(".") ? text + ".0" : text;
  }

  private static String plain(Number number) {
    return new Value.Num(ResultConverter.exact(number), Place.NONE).toString();
  }
}
