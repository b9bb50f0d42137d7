package dev.plumb.language.template.function;

import dev.plumb.language.function.ControllerAccess;
import dev.plumb.value.BoundedRegex;
import dev.plumb.value.PythonPattern;
import dev.plumb.value.Value;
import java.util.List;
import java.util.stream.Stream;

/** Functions that access the control machine. */
public final class ControllerFunctions {

  public static final List<ExpressionFunction> ALL =
      List.of(
          new ExpressionFunction(
              "env(name, [default])",
              "Returns an environment variable of the control machine. Without a default it must be"
                  + " set.",
              "env('PLUMB_NO_SUCH_VARIABLE', 'none')",
              "\"none\"",
              (args, caller) ->
                  caller
                      .controller()
                      .env(args.get(0).toString())
                      .map(Value::text)
                      .<Value>map(text -> text)
                      .or(() -> args.stream().skip(1).findFirst())
                      .orElseThrow(() ->
                          new IllegalArgumentException(
                              "The environment variable \"%s\" is not set. Set it, or give a default:\n    env('%s', '')"
                                  .formatted(args.get(0), args.get(0))))),
          new ExpressionFunction(
              "file(path, [default])",
              "Returns the text of a file on the control machine without trailing whitespace."
                  + " A relative path is searched in the role, next to the file of the task and"
                  + " next to the playbook, in each first in the directory files. Without a default"
                  + " the file must exist.",
              "file('motd')",
              "",
              (args, caller) -> {
                String path = PathFunctions.expandUser(args.getFirst().toString(), caller);
                List<String> folders = caller.folders("files");
                return args.size() > 1 && caller.controller().find(path, folders).isEmpty()
                    ? args.get(1)
                    : Value.text(caller.controller().file(path, folders).stripTrailing());
              }),
          new ExpressionFunction(
              "password(path, length = 20)",
              "Returns the password in a file on the control machine. If the file does not exist,"
                  + " generates a random password and stores it there for later runs. With /dev/null, each call returns another one.",
              "password('secrets/db', 32)",
              "",
              (args, caller) ->
                  Value.text(
                      caller
                          .controller()
                          .password(
                              PathFunctions.expandUser(args.get(0).toString(), caller),
                              caller.folder(),
                              Arguments.whole(args, 1, 20),
                              caller.varying()))),
          new ExpressionFunction(
              "template(path)",
              "Renders a template file of the control machine with the variables of the task. It is"
                  + " searched as by file, in directories templates.",
              "template('motd.ftl')",
              "",
              (args, caller) -> {
                String path = PathFunctions.expandUser(args.getFirst().toString(), caller);
                return Value.text(
                    caller.render(
                        path, caller.controller().file(path, caller.folders("templates"))));
              }),
          new ExpressionFunction(
              "fileglob(patterns)",
              "Returns the sorted paths of the files on the control machine whose names match a"
                  + " glob pattern. Searches as file does, but only in the first directory that"
                  + " exists. A wildcard does not match the leading dot of a hidden file.",
              "fileglob('conf.d/*.conf')",
              "",
              (args, caller) ->
                  Value.texts(
                      texts(args.getFirst())
                          .flatMap(pattern ->
                              caller
                                  .controller()
                                  .matching(
                                      PathFunctions.expandUser(pattern, caller),
                                      caller.folders("files"))
                                  .stream())
                          .toList())),
          new ExpressionFunction(
              "realpath(path)",
              "Returns the absolute path without symbolic links on the control machine. The file"
                  + " need not exist.",
              "realpath('/a/../b')",
              "\"/b\"",
              (args, caller) ->
                  Value.text(
                      caller.controller().realPath(args.getFirst().toString(), caller.folder()))),
          new ExpressionFunction(
              "first_found(names, kind = 'files')",
              "Returns the path of the first file that exists on the control machine. Searches"
                  + " as file does, in directories with the name of the kind. Accepts names, or a"
                  + " mapping with files, paths and skip; skip: true returns an empty string if none"
                  + " exists.",
              "first_found(['debian.yml', 'default.yml'])",
              "",
              FirstFound::path),
          new ExpressionFunction(
              "pipe(command)",
              "Runs a shell command on the control machine, also in a check, and returns its output"
                  + " without trailing whitespace.",
              "pipe('git rev-parse HEAD')",
              "",
              (args, caller) -> {
                String command = args.getFirst().toString();
                ControllerAccess machine = caller.controller();
                return Value.text(
                    caller
                        .varying()
                        .output(command, () -> machine.output(command, caller.folder()))
                        .stripTrailing());
              }),
          new ExpressionFunction(
              "varnames(regex, ...)",
              "Returns the names of all variables in which one of the regular expressions finds a"
                  + " match.",
              "varnames('^no_such_')",
              "[]",
              (args, caller) ->
                  Value.texts(
                      caller.variables().stream()
                          .filter(name -> args.stream().anyMatch(each -> finds(each, name)))
                          .sorted()
                          .toList())));

  private ControllerFunctions() {}

  private static Stream<String> texts(Value value) {
    return value instanceof Value.Items items
        ? items.list().stream().flatMap(ControllerFunctions::texts)
        : Stream.of(value.toString());
  }

  private static boolean finds(Value regex, String name) {
    return BoundedRegex.matcher(PythonPattern.compile(regex.toString()), name).find();
  }
}
