package dev.plumb.tool.adopt;

import dev.plumb.project.playbook.Task;
import dev.plumb.tool.adopt.TemplateText.Piece;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Names the variables behind an expression, and where the values of a call are set. */
final class VariablePlaces implements TemplatePatch.Places {

  private static final int MAX_NAMED = 8;
  private static final Pattern KEY = Pattern.compile("\\[['\"](\\w+)['\"]]");
  private static final Pattern STRING = Pattern.compile("'[^']*+'|\"[^\"]*+\"");

  /** A name with its members; not that of a filter or a function. */
  private static final Pattern NAME =
      Pattern.compile("(?<![\\w.?#|]|[^|]\\| )[A-Za-z_]\\w*+(?!\\()(?:\\.\\w++)*+");

  private static final Pattern CODE =
      Pattern.compile("(?s)\\{[{%].*?[%}]}|\\$\\{.*?}|<#.*?>|\\[[=#].*?]");

  private final Function<String, Optional<Value>> lookup;
  private final Task task;
  private final Set<String> loopVariables;
  private final WorkingTree tree;

  VariablePlaces(CheckedHost host, CheckedHost.Call call, WorkingTree tree) {
    this.lookup = host.variables(call);
    this.task = call.call().instance().task();
    this.loopVariables = call.call().loopVars().keySet();
    this.tree = tree;
  }

  @Override
  public String of(TemplateText file, int offset) {
    return tree.shown(file.path) + ":" + file.lineOf(offset);
  }

  @Override
  public String variables(String code, Piece around) {
    List<String> tags = new ArrayList<>();
    around.blocks().filter(block -> block.isLoop).forEach(block -> tags.add(block.code));
    around.file().pieces.stream()
        .filter(piece -> piece.kind() == TemplateText.Kind.TAG)
        .map(Piece::text)
        .filter(tag -> tag.matches("(?s)\\W*(set|assign|local)\\s.*"))
        .forEach(tags::add);
    List<String> lines = new ArrayList<>();
    add(code, tags, new HashSet<>(), lines);
    return String.join("", lines);
  }

  /** Returns sentences about the variables in an argument. */
  String variables(Value argument) {
    List<String> lines = new ArrayList<>();
    add(code(argument), List.of(), new HashSet<>(), lines);
    return String.join("", lines);
  }

  private static String code(Value value) {
    List<String> all = new ArrayList<>();
    value.forEachScalar(part -> {
      if (part instanceof Value.Text text && text.template()) {
        all.add(
            CODE.matcher(text.text())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining(" ")));
      }
    });
    return String.join(" ", all);
  }

  /**
   * @param tags those that may define variables of the template itself
   */
  private void add(String code, List<String> tags, Set<String> seen, List<String> lines) {
    String bare = STRING.matcher(KEY.matcher(code).replaceAll(".$1")).replaceAll("");
    for (String path : NAME.matcher(bare).results().map(MatchResult::group).toList()) {
      if (!seen.add(path) || lines.size() >= MAX_NAMED) {
        continue;
      }
      List<String> names = List.of(path.split("\\.", -1));
      Pattern definition =
          Pattern.compile(
              "(?s)\\W*(?:for[\\w\\s,]*\\b%1$s\\b[\\w\\s,]*\\bin\\b|(?:set|assign|local)\\s+%1$s\\b|list\\b.*\\bas\\b.*\\b%1$s\\b).*"
                  .formatted(names.getFirst()));
      List<String> defining = tags.stream().filter(definition.asMatchPredicate()).toList();
      defining.forEach(tag -> add(tag, tags, seen, lines));
      if (defining.isEmpty()) {
        lookup.apply(names.getFirst()).ifPresent(value -> add(names, value, seen, lines));
      }
    }
  }

  private void add(List<String> names, Value whole, Set<String> seen, List<String> lines) {
    Value value = whole;
    int depth = 1;
    while (depth < names.size()
        && value instanceof Value.Entries entries
        && entries.get(names.get(depth)).isPresent()) {
      value = entries.get(names.get(depth++)).orElseThrow();
    }
    String name = String.join(".", names.subList(0, depth));
    if (loopVariables.contains(names.getFirst()) && task.loop().isPresent()) {
      Value items = task.loop().get().over();
      lines.add("\n%s is an item of the loop at %s.".formatted(name, tree.shown(items.place())));
      add(code(items), List.of(), seen, lines);
    } else if (value.place().known()) {
      lines.add("\n%s is set at %s.".formatted(name, tree.shown(value.place())));
      add(code(value), List.of(), seen, lines);
    } else {
      lines.add(
          "\n%s comes from a fact, a task, the inventory or the command line: see plumb vars."
              .formatted(name));
    }
  }
}
