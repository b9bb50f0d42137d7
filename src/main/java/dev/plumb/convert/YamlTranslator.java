package dev.plumb.convert;

import dev.plumb.convert.Code.ValueKind;
import dev.plumb.convert.Finding.Subject;
import dev.plumb.convert.Finding.Verdict;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.jinja.syntax.ConditionText;
import dev.plumb.jinja.syntax.JinjaSyntaxException;
import dev.plumb.jinja.syntax.TemplateLexer;
import dev.plumb.playbook.Remedy;
import dev.plumb.playbook.yaml.YamlOutline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Translates the expressions in a YAML file and leaves everything else as it is: comments, order,
 * blank lines and quotes.
 */
final class YamlTranslator {

  /** Keys whose values are expressions without braces. */
  private static final Set<String> EXPRESSIONS =
      Set.of("when", "changed_when", "failed_when", "until", "break_when", "that", "var");

  private static final String NO_LABELS = "the host does not use SELinux";

  private record Edit(int start, int end, String text) {}

  private final SourceText source;
  private final Map<String, ValueKind> variables;
  private final TaskCheck tasks;
  private final List<Edit> edits = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();

  /** The start of the latest node. */
  private int reached;

  YamlTranslator(SourceText source, Map<String, ValueKind> variables, TaskCheck tasks) {
    this.source = source;
    this.variables = variables;
    this.tasks = tasks;
  }

  List<Finding> findings() {
    return findings;
  }

  /**
   * Returns the translated text.
   *
   * @throws IllegalArgumentException if the source is not YAML
   */
  String translate() {
    YamlOutline.of(source.text()).forEach(document -> visit(document, "", false));
    StringBuilder text = new StringBuilder(source.text());
    edits.stream()
        .sorted(Comparator.comparingInt(Edit::start).reversed())
        .forEach(edit -> text.replace(edit.start(), edit.end(), edit.text()));
    return text.toString();
  }

  /**
   * Translates the scalars below a node. Returns why a person must do it, if that concerns more
   * than the node.
   */
  private Optional<String> visit(YamlOutline node, String key, boolean inTask) {
    // An alias has the place of its anchor, which is translated already.
    if (node.local() || node.start() < reached) {
      return Optional.empty();
    }
    reached = node.start();
    return switch (node.kind()) {
      case LIST -> first(node.items().stream().map(item -> visit(item, key, inTask)).toList());
      case MAPPING ->
          tasks.isTask(node, isListed(key))
              ? task(node)
              : node.get("when").isPresent() ? whole(node) : mapping(node, key, inTask);
      case SCALAR -> scalar(node, key);
    };
  }

  private boolean isListed(String key) {
    return key.isEmpty()
        ? source.name().matches(".*/(tasks|handlers)/.*")
        : key.matches("(pre_|post_)?tasks|handlers|block|rescue|always");
  }

  private static Optional<String> first(List<Optional<String>> problems) {
    return problems.stream().flatMap(Optional::stream).findFirst();
  }

  private Optional<String> task(YamlOutline task) {
    List<TaskCheck.Problem> problems = tasks.check(task);
    if (!problems.isEmpty()) {
      TaskCheck.Problem first = problems.getFirst();
      Set<String> notes = new LinkedHashSet<>();
      problems.forEach(each -> notes.add(each.text()));
      add(Subject.TASK, Verdict.MISSING, first.at().start(), first.at().text(), notes);
      return leftOut(task, Optional.of(first.text()));
    }
    int before = findings.size();
    Optional<String> problem = whole(task);
    Verdict verdict =
        findings.subList(before, findings.size()).stream()
            .map(Finding::verdict)
            .max(Comparator.naturalOrder())
            .orElse(Verdict.EXACT);
    add(Subject.TASK, verdict, task.start(), TaskCheck.module(task), Set.of());
    return problem;
  }

  /** Translates a mapping that makes no sense without one of its entries, such as a condition. */
  private Optional<String> whole(YamlOutline node) {
    return leftOut(node, mapping(node, "", true));
  }

  private Optional<String> leftOut(YamlOutline node, Optional<String> problem) {
    int line = source.text().lastIndexOf('\n', node.start()) + 1;
    if (node.flow() && !source.text().substring(line, node.start()).matches(" *- +")) {
      return problem;
    }
    problem.ifPresent(why -> commentOut(node.start(), node.end(), "needs you: " + why));
    return Optional.empty();
  }

  /** Puts an entry into a comment if a person must translate it; a task is left out as a whole. */
  private Optional<String> mapping(YamlOutline node, String name, boolean inTask) {
    List<Optional<String>> problems = new ArrayList<>();
    for (YamlOutline.Entry entry : node.entries()) {
      if (inTask && tasks.isLabel(name, node, entry)) {
        String key = entry.key().text();
        add(Subject.EXPRESSION, Verdict.CHECKED, entry.key().start(), key, Set.of(NO_LABELS));
        commentOut(entry.key().start(), entry.value().end(), "plumb sets no SELinux context here:");
        continue;
      }
      renameLoop(entry.key());
      if (inTask && name.matches("(ansible\\.builtin\\.)?set_fact")) {
        // Only here may the names of variables be computed.
        problems.add(scalar(entry.key(), ""));
      }
      Optional<Remedy> remedy = tasks.unsupported(node, entry.key().text());
      if (remedy.isPresent() && !node.flow()) {
        problems.add(unsupported(node, entry, remedy.get()));
        continue;
      }
      Optional<String> problem = visit(entry.value(), entry.key().text(), inTask);
      if (problem.isPresent() && !inTask && !node.flow()) {
        commentOut(entry.key().start(), entry.value().end(), "needs you: " + problem.get());
      } else {
        problems.add(problem);
      }
    }
    return first(problems);
  }

  /** Omits what plumb does not need, and replaces keywords of connections by their variables. */
  private Optional<String> unsupported(YamlOutline node, YamlOutline.Entry entry, Remedy remedy) {
    String value = source.text().substring(entry.value().start(), entry.value().end());
    int start = entry.key().start();
    if (remedy instanceof Remedy.Remove) {
      commentOut(start, entry.value().end(), "not needed: " + remedy.text());
      return Optional.empty();
    }
    if (remedy instanceof Remedy.SetVariable(String variable)
        && node.get("vars").isEmpty()
        && !value.contains("{")) {
      edits.add(new Edit(start, entry.value().end(), "vars: {%s: %s}".formatted(variable, value)));
      return Optional.empty();
    }
    String key = entry.key().text();
    String problem = "plumb does not support \"%s\". %s".formatted(key, remedy.text()).strip();
    add(Subject.EXPRESSION, Verdict.NEEDS_YOU, start, key, Set.of(problem));
    return Optional.of(problem);
  }

  /** Ansible accepts {@code with_ansible.builtin.items} for {@code with_items}. */
  private void renameLoop(YamlOutline key) {
    String name = key.text().replaceFirst("^with_\\w+\\.\\w+\\.(\\w+)$", "with_$1");
    if (!name.equals(key.text())) {
      edits.add(new Edit(key.start(), key.end(), name));
    }
  }

  private Optional<String> scalar(YamlOutline node, String key) {
    String region = source.text().substring(node.start(), node.end());
    boolean expression =
        EXPRESSIONS.contains(key) && !node.text().matches("(?i)true|false|yes|no|\\d*");
    if (expression) {
      String jinja = ConditionText.withoutDelimiters(node.text());
      translated(
              node,
              jinja,
              translator ->
                  key.equals("var")
                      ? translator.translate(jinja).text()
                      : translator.condition(jinja))
          .ifPresent(code -> replace(node, YamlText.expression(code, node.style())));
      return problem();
    }
    boolean block = node.style() == '|' || node.style() == '>';
    boolean tags = block && region.contains("{%");
    String text = block && !tags ? region : node.text();
    Optional<String> changed = text(text, node);
    if (changed.isEmpty()) {
      return problem();
    }
    if (tags) {
      // The white space that belongs to the text depends on its lines, not on those of the file.
      replace(node, YamlText.blockScalar(changed.get(), region));
      return Optional.empty();
    }
    String renamed =
        changed
            .get()
            .replaceFirst("\\.j2$", ".ftl")
            .replaceAll("(?<!\\S)(src=\\S+)\\.j2(?=[\"'\\s])", "$1.ftl");
    String before = source.text().substring(source.text().lastIndexOf('\n', node.start()) + 1);
    if (CommandLine.isModule(key) && before.stripLeading().matches("(?s)(- +)?" + key + ":.*")) {
      CommandLine line = CommandLine.of(renamed);
      if (!line.args().isEmpty()) {
        String command = block ? line.command() : YamlText.scalar(line.command(), node.style());
        replace(node, command.stripTrailing() + line.yaml(before.indexOf(key)));
        return Optional.empty();
      }
    }
    if (!renamed.equals(text)) {
      edits.add(
          new Edit(
              node.start(), node.end(), block ? renamed : YamlText.scalar(renamed, node.style())));
    }
    return Optional.empty();
  }

  /** Replaces a scalar, but not the line breaks after a block scalar. */
  private void replace(YamlOutline node, String text) {
    int end = node.end();
    while (Character.isWhitespace(source.text().charAt(end - 1))) {
      end--;
    }
    edits.add(new Edit(node.start(), end, text));
  }

  /** Translates a text with interpolations; empty if a person must do it. */
  private Optional<String> text(String text, YamlOutline node) {
    if (!text.contains("{{") && !text.contains("{%") && !text.contains("{#")) {
      return Optional.of(TemplateLayout.escaped(text));
    }
    List<TemplateLexer.Piece> pieces = new ArrayList<>();
    if (translated(
            node,
            text,
            _ -> {
              pieces.addAll(TemplateLexer.pieces(text));
              return "";
            })
        .isEmpty()) {
      return Optional.empty();
    }
    findings.removeLast();
    boolean whole = pieces.size() == 1;
    if (pieces.stream().anyMatch(piece -> piece.kind() == TemplateLexer.Kind.TAG)) {
      return translated(node, text, t -> new TemplateTranslator(variables).translateValue(text, t));
    }
    StringBuilder changed = new StringBuilder();
    for (TemplateLexer.Piece piece : pieces) {
      if (piece.kind() == TemplateLexer.Kind.TEXT) {
        changed.append(TemplateLayout.escaped(piece.text()));
      } else if (piece.kind() == TemplateLexer.Kind.VALUE) {
        Optional<String> code =
            translated(node, piece.source(), t -> interpolation(t, piece.text(), whole));
        if (code.isEmpty()) {
          return code;
        }
        changed.append(code.get());
      }
    }
    return Optional.of(changed.toString());
  }

  private static String interpolation(
      ExpressionTranslator translator, String jinja, boolean whole) {
    // Ansible doubles the backslashes in the interpolations of YAML files.
    Code code = translator.translate(jinja.replace("\\", "\\\\"));
    if (!whole && code.type() == ValueKind.BOOL) {
      return "${" + code.operand() + "?string('True', 'False')}";
    }
    if (!whole && code.type() == ValueKind.ANY) {
      translator.conditions().add(ExpressionTranslator.NOT_BOOLEAN);
    }
    return "${" + code.text() + "}";
  }

  /** Returns what a person must do about the latest finding. */
  private Optional<String> problem() {
    Finding latest = findings.getLast();
    return latest.verdict() == Verdict.NEEDS_YOU
        ? latest.notes().stream().findFirst()
        : Optional.empty();
  }

  /** Translates and reports; leaves the original in a comment if a person must do it. */
  private Optional<String> translated(
      YamlOutline node, String jinja, Function<ExpressionTranslator, String> translation) {
    Conditions conditions = new Conditions();
    try {
      String code =
          translation.apply(
              new ExpressionTranslator(variables, conditions, node.style() == '\'' ? '"' : '\''));
      Set<String> notes = conditions.all();
      Verdict verdict = notes.isEmpty() ? Verdict.EXACT : Verdict.CHECKED;
      add(Subject.EXPRESSION, verdict, node.start(), jinja, notes);
      return Optional.of(code);
    } catch (Untranslatable | JinjaSyntaxException e) {
      Set<String> notes = Set.of(String.valueOf(e.getMessage()));
      add(Subject.EXPRESSION, Verdict.NEEDS_YOU, node.start(), jinja, notes);
      return Optional.empty();
    }
  }

  private void add(Subject subject, Verdict verdict, int at, String text, Set<String> notes) {
    findings.add(new Finding(subject, verdict, Converter.place(source, at), text, notes));
  }

  /** Puts lines into a comment; replaces changes within them. */
  private void commentOut(int from, int to, String why) {
    String text = source.text();
    int start = text.lastIndexOf('\n', from) + 1;
    int end = to;
    while (Character.isWhitespace(text.charAt(end - 1))) {
      end--;
    }
    edits.removeIf(edit -> edit.start() >= start);
    String indent = text.substring(start).replaceFirst("(?s)\\S.*", "");
    edits.add(
        new Edit(
            start,
            end,
            indent
                + "# "
                + why
                + "\n"
                + text.substring(start, end).replaceAll("(?m)^" + indent, indent + "# ")));
  }
}
