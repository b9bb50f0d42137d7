package dev.plumb.tool.convert;

import dev.plumb.diagnostic.SourceText;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.language.jinja.syntax.ConditionText;
import dev.plumb.language.jinja.syntax.JinjaSyntaxException;
import dev.plumb.language.jinja.syntax.TemplateLexer;
import dev.plumb.project.playbook.Remedy;
import dev.plumb.tool.convert.Code.ValueKind;
import dev.plumb.tool.convert.Finding.Subject;
import dev.plumb.tool.convert.Finding.Verdict;
import dev.plumb.yaml.YamlOutline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Translates the expressions in a YAML file and leaves everything else as it is: comments, order,
 * blank lines and quotes.
 */
final class YamlTranslator {

  /** Keys whose values are expressions without braces. */
  private static final Set<String> EXPRESSIONS =
      Set.of("when", "changed_when", "failed_when", "until", "break_when", "that", "var");

  private static final String NO_LABELS = "the host does not use SELinux";

  /** The keywords that decide whether a task is reached, and what others know of it. */
  private static final Pattern KEPT =
      Pattern.compile("name|when|tags|register|listen|run_once|vars|loop|loop_control|with_.*");

  private record Edit(int start, int end, String text) {}

  private static final Pattern END_IN_FLOW = Pattern.compile("\\s*[,}\\]]");

  private final SourceText source;
  private final Map<String, ValueKind> variables;
  private final TaskCheck tasks;
  private final TranslationCheck check;
  private final List<Edit> edits = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();

  /** The start of the latest node. */
  private int reached;

  /** The commands with arguments in their line, by the start of their node. */
  private final Map<Integer, CommandLine> commands = new HashMap<>();

  YamlTranslator(
      SourceText source,
      Map<String, ValueKind> variables,
      TaskCheck tasks,
      TranslationCheck check) {
    this.check = check;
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
    return edited(0, source.text().length());
  }

  /** Returns a part of the source, which contains all edits, after them. */
  private String edited(int from, int to) {
    StringBuilder text = new StringBuilder(source.text().substring(from, to));
    edits.stream()
        .sorted(Comparator.comparingInt(Edit::start).reversed())
        .forEach(edit -> text.replace(edit.start() - from, edit.end() - from, edit.text()));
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
      case MAPPING -> tasks.isTask(node, isListed(key)) ? task(node) : mapping(node, key, inTask);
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
      return failing(task, first.text());
    }
    int before = findings.size();
    Optional<String> problem = mapping(task, "", true).flatMap(why -> failing(task, why));
    Verdict verdict =
        findings.subList(before, findings.size()).stream()
            .map(Finding::verdict)
            .max(Comparator.naturalOrder())
            .orElse(Verdict.EXACT);
    add(Subject.TASK, verdict, task.start(), TaskCheck.module(task), Set.of());
    return problem;
  }

  /**
   * Replaces a task by one that fails where the original would run. Returns the problem if the task
   * is within brackets, which must be replaced as a whole.
   */
  private Optional<String> failing(YamlOutline task, String why) {
    String before =
        source.text().substring(source.text().lastIndexOf('\n', task.start()) + 1, task.start());
    if (!before.matches(" *(- +)?")) {
      return Optional.of(why);
    }
    List<String> lines = new ArrayList<>();
    boolean conditional = true;
    for (YamlOutline.Entry entry : task.entries()) {
      if (KEPT.matcher(entry.key().text()).matches()) {
        Optional<String> kept = keyword(entry);
        kept.ifPresent(lines::add);
        conditional &= kept.isPresent() || entry.key().text().equals("name");
      }
    }
    if (!conditional) {
      // The condition may need the loop or the variables.
      lines.removeIf(line -> line.matches("(?s)(when|loop|with_).*"));
    }
    lines.add("fail: {msg: \"" + Untranslatable.notice(why) + "\"}");
    lines.add("ignore_errors: false");
    commentOut(task.start(), task.end(), "needs you: " + why);
    append("\n" + before + String.join("\n" + " ".repeat(before.length()), lines));
    return Optional.empty();
  }

  /** Returns the translation of a keyword with its value, if there is one. */
  private Optional<String> keyword(YamlOutline.Entry entry) {
    int start = entry.key().start();
    if (entry.value().start() < start) {
      // An alias, whose place is the anchor's.
      return Optional.of(source.text().substring(start).lines().findFirst().orElse(""));
    }
    YamlTranslator alone = new YamlTranslator(source, variables, tasks, check);
    alone.reached = start;
    alone.renameLoop(entry.key());
    return alone.visit(entry.value(), entry.key().text(), true).isPresent()
        ? Optional.empty()
        : Optional.of(alone.edited(start, entry.value().end()).stripTrailing());
  }

  /** Replaces an entry that a person must translate by one that fails when it is used. */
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
        String stop = "mandatory('', '%s')".formatted(Untranslatable.notice(problem.get()));
        String key = entry.key().text();
        String before =
            source
                .text()
                .substring(
                    source.text().lastIndexOf('\n', entry.key().start()) + 1, entry.key().start());
        String written = source.text().substring(entry.key().start(), entry.key().end());
        commentOut(entry.key().start(), entry.value().end(), "needs you: " + problem.get());
        append(
            "\n%s%s: \"%s\""
                .formatted(before, written, EXPRESSIONS.contains(key) ? stop : "${" + stop + "}"));
      } else {
        problems.add(problem);
      }
    }
    return first(problems).or(() -> moveArguments(node));
  }

  /** Writes the arguments from the line of a task's command into its {@code args}. */
  private Optional<String> moveArguments(YamlOutline task) {
    for (YamlOutline.Entry entry : task.entries()) {
      CommandLine line = commands.remove(entry.value().start());
      if (line != null) {
        Optional<YamlOutline.Entry> args =
            task.entries().stream().filter(each -> each.key().text().equals("args")).findFirst();
        if (args.isPresent()) {
          return join(line, args.get());
        }
        int end = endOfText(entry.value().end());
        edits.add(new Edit(end, end, line.yaml(column(entry.key()))));
      }
    }
    return Optional.empty();
  }

  private Optional<String> join(CommandLine line, YamlOutline.Entry args) {
    YamlOutline given = args.value();
    // An anchor or an alias would give the arguments to other tasks too.
    if (given.kind() != YamlOutline.Kind.MAPPING
        || given.start() < args.key().start()
        || source.text().startsWith("&", given.start())
        || line.args().keySet().stream().anyMatch(name -> given.get(name).isPresent())) {
      String why = "Move the arguments in the command to \"args\".";
      add(Subject.EXPRESSION, Verdict.NEEDS_YOU, args.key().start(), "args", Set.of(why));
      return Optional.of(why);
    }
    int at = source.text().indexOf(given.flow() ? '{' : ':', args.key().end()) + 1;
    edits.add(new Edit(at, at, given.flow() ? line.flowEntries() : line.entries(column(given))));
    return Optional.empty();
  }

  private int column(YamlOutline node) {
    return node.start() - source.text().lastIndexOf('\n', node.start()) - 1;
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
    String problem = Unsupported.byPlumb("\"%s\". %s".formatted(key, remedy.text()).strip());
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
    // plumb refuses such a word where it would become the text "true" or "false".
    if (region.matches("[Yy]es|YES|[Oo]n|ON|[Nn]o|NO|[Oo]ff|OFF") && !key.isEmpty()) {
      replace(node, String.valueOf(region.matches("(?i)yes|on")));
      return Optional.empty();
    }
    boolean expression =
        EXPRESSIONS.contains(key) && !node.text().matches("(?i)true|false|yes|no|\\d*");
    if (expression) {
      String jinja = ConditionText.withoutDelimiters(node.text());
      Optional<String> result =
          translated(
              node,
              jinja,
              translator ->
                  key.equals("var")
                      ? translator.translate(jinja).text()
                      : translator.condition(jinja));
      result.ifPresent(code -> {
        // Within braces or brackets, a question mark ends a plain scalar.
        boolean needsQuotes =
            node.style() == ' '
                && code.contains("?")
                && END_IN_FLOW
                    .matcher(source.text())
                    .region(node.end(), source.text().length())
                    .lookingAt();
        replace(node, YamlText.expression(code, needsQuotes ? '"' : node.style()));
        if (!key.equals("var")) {
          check.ofCondition(node.text(), code).ifPresent(how -> differs(node, how));
        }
      });
      return result.isPresent() ? Optional.empty() : problem();
    }
    boolean block = node.style() == '|' || node.style() == '>';
    boolean tags = block && region.contains("{%");
    String text = block && !tags ? region : node.text();
    Optional<String> changed = text(text, node);
    if (changed.isEmpty()) {
      return problem();
    }
    if (!changed.get().equals(text)) {
      check.ofValue(text, changed.get()).ifPresent(how -> differs(node, how));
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
        replace(node, command.stripTrailing());
        commands.put(node.start(), line);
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
    edits.add(new Edit(node.start(), endOfText(node.end()), text));
  }

  private int endOfText(int to) {
    int end = to;
    while (Character.isWhitespace(source.text().charAt(end - 1))) {
      end--;
    }
    return end;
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

  private void differs(YamlOutline node, String how) {
    add(Subject.EXPRESSION, Verdict.NEEDS_YOU, node.start(), node.text(), Set.of(how));
  }

  /** Adds text to the latest edit. */
  private void append(String text) {
    Edit latest = edits.removeLast();
    edits.add(new Edit(latest.start(), latest.end(), latest.text() + text));
  }

  private void add(Subject subject, Verdict verdict, int at, String text, Set<String> notes) {
    findings.add(new Finding(subject, verdict, Converter.place(source, at), text, notes));
  }

  /** Puts lines into a comment; replaces changes within them. */
  private void commentOut(int from, int to, String why) {
    String text = source.text();
    int start = text.lastIndexOf('\n', from) + 1;
    int end = endOfText(to);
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
