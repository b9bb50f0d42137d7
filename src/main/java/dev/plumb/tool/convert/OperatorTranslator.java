package dev.plumb.tool.convert;

import dev.plumb.language.jinja.syntax.Expr;
import dev.plumb.tool.convert.Code.ValueKind;
import java.util.List;

/**
 * Translates arithmetic, {@code ~}, and {@code and} and {@code or} that yield one of their sides.
 */
final class OperatorTranslator {

  private final ExpressionTranslator translator;

  OperatorTranslator(ExpressionTranslator translator) {
    this.translator = translator;
  }

  Code translate(Expr.Binary binary) {
    Code left = translator.translate(binary.left());
    if (binary.operator().equals("and") || binary.operator().equals("or")) {
      Code right = translator.sometimes(() -> translator.translate(binary.right()));
      if (left.type() == ValueKind.BOOL && right.type() == ValueKind.BOOL) {
        return translator.truth(binary);
      }
      return binary.operator().equals("or")
          ? ExpressionTranslator.choice(ExpressionTranslator.truth(left), left, right)
          : ExpressionTranslator.choice(ExpressionTranslator.truth(left), right, left);
    }
    if (binary.operator().equals("%") && left.type() == ValueKind.TEXT) {
      return new FormatTranslator(translator)
          .format(
              left,
              binary.right() instanceof Expr.Sequence(List<Expr> items, _)
                  ? items
                  : List.of(binary.right()));
    }
    Code right = translator.translate(binary.right());
    return switch (binary.operator()) {
      case "~" -> Code.operation(concatenated(left, right), ValueKind.TEXT);
      case "+" ->
          Code.operation(
              left.operand() + " + " + right.operand(),
              left.type() == ValueKind.ANY ? right.type() : left.type());
      case "//" ->
          Code.of("(%s / %s)?floor".formatted(left.operand(), right.operand()), ValueKind.NUMBER);
      case "**" -> throw new Untranslatable("FreeMarker has no powers. Write the product.");
      case "/" -> {
        translator.conditions().add(ExpressionTranslator.NO_POINT);
        yield Code.operation(left.operand() + " / " + right.operand(), ValueKind.NUMBER);
      }
      default -> {
        if ((left.text() + right.text()).contains(".")) {
          translator.conditions().add(ExpressionTranslator.NO_POINT);
        }
        yield Code.operation(
            "%s %s %s".formatted(left.operand(), binary.operator(), right.operand()),
            ValueKind.NUMBER);
      }
    };
  }

  private String concatenated(Code first, Code second) {
    Code left = translator.printed(first);
    Code right = translator.printed(second);
    String empty = translator.text("").text();
    return left.type() == ValueKind.TEXT || right.type() == ValueKind.TEXT
        ? plain(left) + " + " + plain(right)
        : empty + " + " + left.operand() + " + " + right.operand();
  }

  private static String plain(Code code) {
    return code.type() == ValueKind.TEXT ? code.text() : code.operand();
  }
}
