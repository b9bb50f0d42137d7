package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.process.ProcessEnvironment;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb graph}: checks, and prints a picture of what connects the hosts. */
public final class GraphCommand extends PlaybookCommand {

  @Override
  public Usage usage() {
    return new Usage(
        "graph",
        "Check, and draw the clusters that cluster modules form: --format svg, dot or mermaid.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "1..*", "PLAYBOOK", "Playbooks to check.");
    declareRun(spec);
  }

  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    List<String> words = new ArrayList<>(super.defaults(given, environment));
    if (!Flags.has(given, "--format") && !Flags.has(given, "--report")) {
      // A terminal cannot show SVG, and Mermaid is readable as text.
      words.addAll(List.of("--format", environment.terminals().out() ? "mermaid" : "svg"));
    }
    return words;
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    return read(Flags.positionals(given), Mode.CHECK, given, environment);
  }
}
