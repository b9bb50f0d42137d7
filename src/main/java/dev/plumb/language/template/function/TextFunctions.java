package dev.plumb.language.template.function;

import dev.plumb.diagnostic.LintRule;
import dev.plumb.language.function.RegexFilters;
import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.value.Bytes;
import dev.plumb.value.PythonPattern;
import dev.plumb.value.Value;
import dev.plumb.value.VersionOrder;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;

/** Texts: digests, base64, regular expressions, versions, quoting. */
public final class TextFunctions {

  public static final List<ExpressionFunction> ALL =
      List.of(
          new ExpressionFunction(
              "hash(text, algorithm = 'sha256')",
              "Returns the digest of a string in hexadecimal: md5, sha1, sha256, sha384 or sha512.",
              "hash('plumb')",
              "\"7b8a3f1af073c9b72ea0631011b870e4cd2938bede9fadadccdf876136c0bb1c\"",
              (args, caller) ->
                  caller.filter(
                      "hash", args.getFirst().toString(), Arguments.text(args, 1, "sha256"))),
          new ExpressionFunction(
              "password_hash(password, algorithm = 'sha512', [salt], rounds = 656000)",
              "Returns the hash of a password for /etc/shadow, as crypt(3) does. The algorithm is"
                  + " sha512 or sha256. The salt is required: up to 16 letters, digits, dots and"
                  + " slashes, different for each user. More rounds take longer, here about a"
                  + " second.",
              "password_hash('plumb', 'sha512', 'a1b2c3d4', 5000)",
              "\"$6$a1b2c3d4$K/yIzepJzwSYK7C6xarxWLI4qKPyqjhjMTSLfKO.tOiJFWSX.UFmwArkTDTyn4jTdJ1TUHMNF9Cfa8BWir6PB.\"",
              TextFunctions::passwordHash),
          ExpressionFunction.ofStrings(
              "b64encode(text)",
              "Encodes a string in base64.",
              "b64encode('plumb')",
              "\"cGx1bWI=\""),
          new ExpressionFunction(
              "b64decode(text)",
              "Decodes base64 to a string.",
              "b64decode('cGx1bWI=')",
              "\"plumb\"",
              (args, _) ->
                  Value.text(Bytes.of(Base64.getMimeDecoder().decode(bytes(args.get(0)))).text())),
          new ExpressionFunction(
              "regex_search(text, regex)",
              "Returns the first match of a regular expression, or its first group if it has one."
                  + " Empty if nothing matches.",
              "regex_search('etcd Version: 3.4.23', 'Version: (\\\\S+)')",
              "\"3.4.23\"",
              (args, _) ->
                  search(args, matcher -> Value.text(matcher.find() ? match(matcher) : ""))),
          new ExpressionFunction(
              "regex_found(text, regex)",
              "Returns whether a regular expression matches a part of a string.",
              "regex_found('etcd-3.4', '\\\\d')",
              "true",
              (args, _) -> search(args, matcher -> Value.bool(matcher.find()))),
          ExpressionFunction.ofStrings(
              "regex_findall(text, regex)",
              "Returns all matches of a regular expression, or the group of each if it has one, or a"
                  + " list of its groups if it has several.",
              "regex_findall('a=1 b=2', '\\\\d')",
              "[\"1\",\"2\"]"),
          new ExpressionFunction(
              "regex_replace(text, regex, replacement)",
              "Replaces every match; \\1 is the first group.",
              "regex_replace('node-7.lan', '-(\\\\d+).*', '_\\\\1')",
              "\"node_7\"",
              (args, caller) ->
                  search(args, matcher -> replace(matcher, args.get(2).toString(), caller))),
          new ExpressionFunction(
              "version(version, operator, other)",
              "Compares two versions. The operator is <, <=, ==, !=, >=, > or lt, le, eq, ne, ge,"
                  + " gt.",
              "version('3.4.23', 'lt', '3.10')",
              "true",
              (args, _) -> version(args)),
          ExpressionFunction.ofStrings(
              "quote(text)",
              "Quotes a string as one shell word.",
              "quote('it is')",
              "\"'it is'\""));

  private TextFunctions() {}

  private static byte[] bytes(Value value) {
    return Bytes.utf8(value.toString()).toArray();
  }

  private static Value search(List<Value> args, Function<Matcher, Value> result) {
    return RegexFilters.search(
        args.get(1).toString(), args.get(0).toString(), CallArgs.of(), result);
  }

  private static Value replace(
      Matcher matcher, String replacement, ExpressionFunction.Caller caller) {
    if (PythonPattern.keepsReference(replacement, matcher.groupCount())) {
      caller.refuse(LintRule.LITERAL_REFERENCE, PythonPattern.NO_GROUPS);
    }
    return Value.text(
        matcher.replaceAll(
            found -> Matcher.quoteReplacement(PythonPattern.substitute(replacement, found, true))));
  }

  private static String match(Matcher matcher) {
    String first = matcher.groupCount() > 0 ? matcher.group(1) : matcher.group();
    return first == null ? "" : first;
  }

  private static Value version(List<Value> args) {
    int order = VersionOrder.compare(args.get(0).toString(), args.get(2).toString());
    String operator = args.get(1).toString();
    return Value.bool(
        switch (operator) {
          case "<", "lt" -> order < 0;
          case "<=", "le" -> order <= 0;
          case "==", "=", "eq" -> order == 0;
          case "!=", "<>", "ne" -> order != 0;
          case ">=", "ge" -> order >= 0;
          case ">", "gt" -> order > 0;
          default ->
              throw new IllegalArgumentException(
                  "The operator must be <, <=, ==, !=, >=, > or lt, le, eq, ne, ge, gt, but was \""
                      + operator
                      + "\".");
        });
  }

  private static Value passwordHash(List<Value> args, ExpressionFunction.Caller caller) {
    String algorithm = Arguments.text(args, 1, "sha512");
    if (!algorithm.matches("sha(256|512)(_crypt)?")) {
      throw new IllegalArgumentException(
          "The algorithm must be sha512 or sha256, but was \"" + algorithm + "\".");
    }
    String salt = Arguments.text(args, 2, "");
    if (salt.isEmpty() || args.get(2) instanceof Value.Null) {
      throw new IllegalArgumentException(
          "It requires a salt: with a random one, the hash would differ in each run, which would change the host again. For example:\n    password_hash(password, 'sha512', hash(inventory_hostname + 'root')[0..<16])");
    }
    long rounds = Arguments.whole(args, 3, 656_000);
    return caller.filter(
        "password_hash", args.getFirst().toString(), algorithm, salt, Py.NONE, rounds);
  }
}
