package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A term of a lookup with options in it, such as {@code user section=db file=a.ini}.
 *
 * @param key the words that are no options
 * @param options those of the term, which override the named arguments of the call
 */
record LookupTerm(String key, CallArgs options) {

  private static final Pattern OPTION =
      Pattern.compile("(?:^|\\s+)(\\w+)=(?:\"([^\"]*)\"|'([^']*)'|(\\S*))");

  /**
   * @param names the options that the lookup has
   */
  static LookupTerm of(Object term, CallArgs call, String... names) {
    Map<String, Object> options = new LinkedHashMap<>(call.named());
    String key =
        OPTION
            .matcher(Py.str(term))
            .replaceAll(option -> {
              options.put(
                  option.group(1),
                  option.group(option.group(2) != null ? 2 : option.group(3) != null ? 3 : 4));
              return "";
            });
    return new LookupTerm(key.strip(), new CallArgs(List.of(), options).bind(names));
  }

  long integer(String name, long otherwise) {
    return options.has(name)
        ? Py.integer(NumberFilters.toInteger(options.get(name), 10, options.get(name)))
        : otherwise;
  }

  boolean flag(String name, boolean otherwise) {
    return ValueFilters.asBoolean(options.get(name, otherwise)).orElse(false);
  }
}
