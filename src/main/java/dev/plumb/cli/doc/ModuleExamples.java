package dev.plumb.cli.doc;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.module.ArgReader;
import dev.plumb.module.Argument;
import dev.plumb.module.PlumbModule;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Examples of tasks: from a {@link ModuleManual}, or composed of the examples of arguments. */
final class ModuleExamples {

  /** A few modules need so many arguments beside the required ones. */
  private static final int MAX_ADDED = 3;

  /** Arguments that delete data or turn protections off are documented, but not in examples. */
  private static final Pattern RISKY =
      Pattern.compile(
          "(allow|accept)_.*|autoremove|exclusive|flush|force|leave_swarm|prune|purge|recover_from"
              + "|remove|unsafe_writes|validate_certs");

  private final PlumbModule<?, ?> module;
  private final ArgReader<?> reader;

  /** The arguments that examples may have. */
  private final List<Argument> args;

  private ModuleExamples(PlumbModule<?, ?> module) {
    this.module = module;
    this.reader = module.argReader();
    this.args =
        reader.args().stream()
            .filter(arg -> arg.required() || !RISKY.matcher(arg.name()).matches())
            .filter(arg -> !arg.example().equals("absent"))
            .toList();
  }

  /** Returns the examples of the module's manual, or else the shortest valid task. */
  static List<String> of(PlumbModule<?, ?> module) {
    List<String> written = ModuleManual.of(module.name()).examples();
    if (!written.isEmpty()) {
      return written;
    }
    ModuleExamples examples = new ModuleExamples(module);
    return List.of(examples.yaml(examples.few()));
  }

  /** Returns the arguments of the examples, and then those of the shortest valid task. */
  static List<Value> arguments(PlumbModule<?, ?> module) {
    ModuleExamples own = new ModuleExamples(module);
    String text = String.join("", of(module)) + own.yaml(own.few());
    return YamlReader.read(new SourceText("example", text), new Diagnostics()).orElse(null)
            instanceof Value.Items tasks
        ? tasks.list().stream()
            .flatMap(task -> ((Value.Entries) task).get(module.name()).stream())
            .toList()
        : List.of();
  }

  /** Returns the required arguments, and as few more as the module needs with them. */
  private List<Argument> few() {
    List<Argument> required = args.stream().filter(Argument::required).toList();
    return IntStream.rangeClosed(0, MAX_ADDED)
        .mapToObj(number -> add(number, required))
        .flatMap(Optional::stream)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("No valid example of " + module.name()));
  }

  /** Adds a number of arguments, so that the module accepts them. */
  private Optional<List<Argument>> add(int number, List<Argument> chosen) {
    return number == 0
        ? Optional.of(chosen).filter(this::accepts)
        : args.stream()
            .filter(arg -> !chosen.contains(arg))
            .map(arg -> add(number - 1, with(chosen, arg)))
            .flatMap(Optional::stream)
            .findFirst();
  }

  /** Returns the arguments and one more in the order of the module. */
  private List<Argument> with(List<Argument> chosen, Argument one) {
    return args.stream().filter(arg -> arg.equals(one) || chosen.contains(arg)).toList();
  }

  private boolean accepts(List<Argument> chosen) {
    String text = chosen.stream().map(ModuleExamples::yaml).collect(Collectors.joining());
    Diagnostics problems = new Diagnostics();
    Optional<Value> value = YamlReader.read(new SourceText("example", text), problems);
    problems.addAll(reader.check(value.orElse(Value.nothing()), Place.NONE));
    return problems.all().isEmpty();
  }

  private String yaml(List<Argument> chosen) {
    List<String> lines = new ArrayList<>();
    chosen.forEach(arg -> yaml(arg).lines().forEach(line -> lines.add("    " + line + "\n")));
    return "- " + module.name() + ":\n" + String.join("", lines);
  }

  private static String yaml(Argument arg) {
    String example = arg.example().stripTrailing();
    if (arg.rest()) {
      // Its value is a mapping of further arguments.
      return example.replaceAll("^\\{|\\}$", "").replace(", ", "\n") + "\n";
    }
    return arg.name()
        + ":"
        + (example.contains("\n") ? "\n" + example.indent(2) : " " + example + "\n");
  }
}
