package dev.plumb.language.template.function;

import dev.plumb.diagnostic.LintRule;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.function.VaryingValues;
import dev.plumb.language.function.python.CallArgs;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A function that expressions may call.
 *
 * @param signature as a person would write the call, with optional arguments in brackets or with a
 *     default: {@code "hash(text, algorithm = 'sha256')"}
 * @param doc the documentation, one or two sentences
 * @param example a call, verified by a test
 * @param result the result of the example in JSON; empty if it varies
 */
public record ExpressionFunction(
    String signature, String doc, String example, String result, Body body) {

  /** The implementation. Throws IllegalArgumentException with a full sentence. */
  @FunctionalInterface
  public interface Body {
    Value call(List<Value> args, Caller caller);
  }

  /** The context of the call. */
  public interface Caller {
    ControllerAccess controller();

    VaryingValues varying();

    /** Refuses a mistake at the place of the call, unless the project means it. */
    void refuse(LintRule rule, String detail);

    /** Calls a filter of the library that both languages share. */
    Value filter(String name, CallArgs args);

    /** Calls a filter with Python's values, of which the first is its input. */
    default Value filter(String name, Object... args) {
      return filter(name, CallArgs.of(args));
    }

    /** Returns the base of relative paths: the playbook's folder. */
    String folder();

    /**
     * Returns where a file is searched, as in Ansible: in the role, then beside the playbook, in
     * each first in the folder for its kind.
     *
     * @param kind {@code files} or {@code templates}
     */
    List<String> folders(String kind);

    /** Returns the names of all variables. */
    Set<String> variables();

    /** Renders the text of a template file. */
    String render(String path, String text);
  }

  /** Returns a function that passes its arguments as strings to the filter with its name. */
  static ExpressionFunction ofStrings(String signature, String doc, String example, String result) {
    String name = signature.substring(0, signature.indexOf('('));
    return new ExpressionFunction(
        signature,
        doc,
        example,
        result,
        (args, caller) -> caller.filter(name, args.stream().map(Value::toString).toArray()));
  }

  public String name() {
    return signature.substring(0, signature.indexOf('('));
  }

  /** Returns the minimum number of arguments. */
  public int min() {
    int required = 0;
    for (String each : parameters()) {
      required += each.contains("=") || each.contains("[") || each.equals("...") ? 0 : 1;
    }
    return required;
  }

  /** Returns the maximum number of arguments. */
  public int max() {
    return signature.endsWith("...)") ? Integer.MAX_VALUE : parameters().size();
  }

  /** Returns whether the function uses an argument as a text. */
  public boolean takesText(int index) {
    List<String> names = parameters();
    return index < names.size()
        && names.get(index).matches("\\W*(text|path|password|replacement|salt).*");
  }

  /** Without a regular expression, because each call of a function asks. */
  private List<String> parameters() {
    List<String> found = new ArrayList<>();
    int from = signature.indexOf('(') + 1;
    for (int end = signature.indexOf(", "); end >= 0; end = signature.indexOf(", ", from)) {
      found.add(signature.substring(from, end));
      from = end + 2;
    }
    found.add(signature.substring(from, signature.length() - 1));
    return found;
  }
}
