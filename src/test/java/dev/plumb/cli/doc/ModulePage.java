package dev.plumb.cli.doc;

import dev.plumb.module.Argument;
import dev.plumb.module.PlumbModule;
import java.util.List;

/** Generates the pages in docs/modules. */
final class ModulePage {

  private ModulePage() {}

  static String of(PlumbModule<?, ?> module) {
    List<Argument> args = module.argReader().args();
    StringBuilder page =
        new StringBuilder("# " + module.name() + "\n\n" + module.info().doc() + "\n");
    page.append('\n').append(ReversalNote.of(module)).append('\n');
    if (!module.info().aliases().isEmpty()) {
      page.append("\nAlso known as: ")
          .append(String.join(", ", module.info().aliases()))
          .append(".\n");
    }
    if (!args.isEmpty()) {
      page.append("\n| argument | takes | default | |\n| --- | --- | --- | --- |\n");
      args.forEach(arg ->
          page.append(
              "| `%s` | %s | %s | %s |\n"
                  .formatted(
                      String.join("`, `", arg.names()),
                      cell(arg.typeDescription()),
                      arg.required()
                          ? "required"
                          : arg.defaultValue().map(value -> "`" + value + "`").orElse(""),
                      cell(arg.doc()))));
    }
    ModuleManual manual = ModuleManual.of(module.name());
    list("Notes", manual.notes(), page);
    if (!manual.returns().isEmpty()) {
      page.append("\n## Returned keys\n\n| key | |\n| --- | --- |\n");
      manual
          .returns()
          .forEach((keys, doc) ->
              page.append("| %s | %s |\n".formatted(ModuleManual.code(keys), cell(doc))));
    }
    list("Differences from Ansible", manual.allDifferences(), page);
    return page.append("\n## Examples\n\n```yaml\n")
        .append(String.join("\n", ModuleExamples.of(module)))
        .append("```\n")
        .toString();
  }

  /** Returns the page that lists all modules. */
  static String index(List<PlumbModule<?, ?>> modules) {
    StringBuilder page = new StringBuilder("# Modules\n\n| module | |\n| --- | --- |\n");
    modules.forEach(module ->
        page.append(
            "| [%s](%1$s.md) | %s |\n".formatted(module.name(), cell(module.info().doc()))));
    return page.toString();
  }

  private static void list(String heading, List<String> items, StringBuilder page) {
    if (!items.isEmpty()) {
      page.append("\n## ").append(heading).append("\n\n");
      items.forEach(item -> page.append("- ").append(item).append('\n'));
    }
  }

  private static String cell(String text) {
    return text.replaceAll("[|<*]", "\\\\$0").replace("\n", " ");
  }
}
