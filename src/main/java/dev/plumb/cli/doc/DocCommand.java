package dev.plumb.cli.doc;

import dev.plumb.cli.command.Subcommand;
import dev.plumb.cli.option.Flags;
import dev.plumb.cli.run.RunModules;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.language.template.Functions;
import dev.plumb.language.template.function.BuiltInPage;
import dev.plumb.language.template.function.ExpressionFunction;
import dev.plumb.module.Argument;
import dev.plumb.module.PlumbModule;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.playbook.Keyword;
import dev.plumb.project.playbook.PlaybookKeywords;
import dev.plumb.project.playbook.read.PlaybookLoader;
import dev.plumb.report.terminal.TextTable;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb doc}: prints the documentation of modules, keywords and functions. */
public final class DocCommand implements Subcommand<Optional<String>> {

  private static final int WIDTH = 100;

  @Override
  public Usage usage() {
    return new Usage(
        "doc", "Describe a module, keyword or function; without a name, list them all.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "0..1", "NAME", "Module, keyword or function to describe.");
    Flags.flag(spec, "List all of them, as without a name.", "-l", "--list");
  }

  @Override
  public Optional<String> options(ParseResult given, ProcessEnvironment environment) {
    return Flags.positionals(given).stream().findFirst();
  }

  @Override
  public int run(Optional<String> name, ProcessEnvironment environment) {
    List<PlumbModule<?, ?>> modules = RunModules.find(environment);
    if (name.isEmpty()) {
      list(modules, environment);
      environment.out().println();
      environment.out().println("Keywords");
      environment.out().println();
      wrap(String.join(", ", keywords()), "  ", environment.out());
      environment.out().println();
      environment.out().println("Functions");
      environment.out().println();
      wrap(String.join(", ", new TreeSet<>(Functions.names())), "  ", environment.out());
      environment.out().println();
      environment.out().println("Common built-ins of FreeMarker");
      environment.out().println();
      wrap(
          BuiltInPage.all().stream()
              .map(page -> "?" + page.name())
              .sorted()
              .collect(Collectors.joining(", ")),
          "  ",
          environment.out());
    } else {
      describe(PlaybookLoader.shortName(name.get()), modules, environment.out());
    }
    return ExitStatus.DONE.number();
  }

  private static Set<String> keywords() {
    return PlaybookKeywords.all().stream()
        .map(Keyword::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A name can be a keyword, a module and a function: include_tasks is the first two. */
  private static void describe(String name, List<PlumbModule<?, ?>> modules, PrintStream out) {
    List<Keyword> words =
        PlaybookKeywords.all().stream().filter(keyword -> keyword.name().equals(name)).toList();
    words.forEach(word -> describe(word, out));
    List<ExpressionFunction> functions =
        Functions.all().stream().filter(function -> function.name().equals(name)).toList();
    functions.forEach(function -> describe(function, out));
    String bare = name.replaceFirst("^\\?", "");
    List<BuiltInPage> builtIns =
        BuiltInPage.all().stream()
            .filter(_ -> modules.stream().flatMap(DocCommand::names).noneMatch(name::equals))
            .filter(
                page -> page.name().equals(bare) || (!bare.isEmpty() && page.jinja().equals(bare)))
            .toList();
    builtIns.forEach(page ->
        describe(
            page.signature() + "  (built-in)", page.doc(), page.example(), page.result(), out));
    if ((words.isEmpty() && functions.isEmpty() && builtIns.isEmpty())
        || modules.stream().flatMap(DocCommand::names).anyMatch(name::equals)) {
      describe(find(name, modules), out);
    }
  }

  private static void describe(ExpressionFunction function, PrintStream out) {
    describe(
        function.signature() + "  (function)",
        function.doc(),
        function.example(),
        function.result(),
        out);
  }

  private static void describe(
      String heading, String doc, String example, String result, PrintStream out) {
    out.println(heading);
    out.println();
    wrap(doc, "  ", out);
    out.println();
    out.println("Example");
    out.println();
    out.println("  " + example);
    if (!result.isEmpty()) {
      out.println("  -> " + result);
    }
    out.println();
  }

  private static void describe(Keyword keyword, PrintStream out) {
    out.println(keyword.name() + "  (keyword of " + keyword.contextNames() + ")");
    out.println();
    wrap(keyword.doc(), "  ", out);
    if (!keyword.example().isEmpty()) {
      out.println();
      out.println("Example");
      out.println();
      out.println("  " + keyword.name() + ": " + keyword.example());
    }
    out.println();
  }

  private static void list(List<PlumbModule<?, ?>> modules, ProcessEnvironment environment) {
    List<List<String>> rows =
        modules.stream()
            .sorted(Comparator.comparing((PlumbModule<?, ?> module) -> module.name()))
            .map(module -> List.of(module.name(), module.info().doc()))
            .toList();
    (environment.terminals().out() ? TextTable.lines(rows) : TextTable.wholeLines(rows))
        .forEach(environment.out()::println);
  }

  static void describe(PlumbModule<?, ?> module, PrintStream out) {
    out.println(module.name());
    out.println();
    wrap(module.info().doc(), "  ", out);
    if (!module.info().aliases().isEmpty()) {
      out.println("  Also known as: " + String.join(", ", module.info().aliases()));
    }
    out.println();
    out.println("Arguments");
    List<Argument> args = module.argReader().args();
    describe(args, "  ", out);
    describe(ModuleManual.of(module.name()), out);
    out.println();
    out.println("Examples");
    for (String example : ModuleExamples.of(module)) {
      out.println();
      out.print(example.indent(2));
    }
  }

  private static void describe(ModuleManual manual, PrintStream out) {
    section("Notes", manual.notes(), out);
    if (!manual.returns().isEmpty()) {
      out.println();
      out.println("Returned keys");
    }
    manual
        .returns()
        .forEach((keys, doc) -> {
          out.println();
          wrap(keys, "  ", out);
          wrap(doc, "      ", out);
        });
    section("Differences from Ansible", manual.allDifferences(), out);
  }

  private static void section(String heading, List<String> paragraphs, PrintStream out) {
    if (!paragraphs.isEmpty()) {
      out.println();
      out.println(heading);
    }
    for (String paragraph : paragraphs) {
      out.println();
      wrap(paragraph, "  ", out);
    }
  }

  private static void describe(List<Argument> args, String indent, PrintStream out) {
    for (Argument arg : args) {
      out.println();
      out.println(indent + String.join(", ", arg.names()) + "  (" + traits(arg) + ")");
      wrap(arg.doc(), indent + "    ", out);
      describe(arg.nested(), indent + "    ", out);
    }
  }

  private static String traits(Argument arg) {
    return arg.typeDescription()
        + (arg.required() ? ", required" : "")
        + arg.defaultValue().map(value -> ", default " + value).orElse("");
  }

  private static PlumbModule<?, ?> find(String name, List<PlumbModule<?, ?>> modules) {
    return modules.stream()
        .filter(module -> names(module).anyMatch(name::equals))
        .findFirst()
        .orElseThrow(() ->
            new BadInputException(
                Unsupported.UNKNOWN_MODULE,
                "There is no module, keyword or function \"%s\". plumb doc lists all of them.%s"
                    .formatted(
                        name,
                        DidYouMean.suggestion(
                            name,
                            Stream.of(
                                    modules.stream().flatMap(DocCommand::names),
                                    keywords().stream(),
                                    BuiltInPage.all().stream().map(BuiltInPage::name),
                                    Functions.names().stream())
                                .flatMap(names -> names)
                                .toList()))));
  }

  private static Stream<String> names(PlumbModule<?, ?> module) {
    return module.info().names().stream();
  }

  private static void wrap(String text, String indent, PrintStream out) {
    StringBuilder line = new StringBuilder(indent);
    for (String word : text.split("\\s+")) {
      if (line.length() + word.length() > WIDTH && line.length() > indent.length()) {
        out.println(line.toString().stripTrailing());
        line.setLength(indent.length());
      }
      line.append(word).append(' ');
    }
    out.println(line.toString().stripTrailing());
  }
}
