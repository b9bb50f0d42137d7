package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SkippedRules;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.KeyValueArgs;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.MisreadArguments;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Canonical;
import dev.plumb.value.Value;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds values of plumb's own language that mean something else than they appear to. */
public final class MisreadValues {

  private static final String QUOTE = " If it belongs to the value, put the whole value in quotes.";

  private static final Pattern READS_TEMPLATE =
      Pattern.compile("\\btemplate\\(|[<\\[]#(include|import)\\b");

  private final SkippedRules skipped;
  private final Set<Value> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<Diagnostic> found = new LinkedHashSet<>();

  public MisreadValues(SkippedRules skipped) {
    this.skipped = skipped;
  }

  /**
   * Returns the findings in the variables of plays and of hosts.
   *
   * @param hosts the variables of each host
   */
  public List<Diagnostic> in(
      List<Playbook> playbooks, Collection<Map<String, Value>> hosts, Map<String, Value> extra) {
    playbooks.forEach(playbook -> playbook.plays().forEach(this::check));
    hosts.forEach(vars -> vars.values().forEach(this::check));
    extra.values().forEach(this::check);
    return List.copyOf(found);
  }

  /** Returns the findings in a task. */
  List<Diagnostic> in(Task task, NamedFiles files) {
    if (!AnsibleRule.MISTAKES_ARE_OBEYED.appliesTo(task.language())) {
      check(task, files);
    }
    return List.copyOf(found);
  }

  private void check(Play play) {
    Stream.of(play.hosts(), play.vars(), play.roleVars(), play.roleDefaults()).forEach(this::check);
    play.varsFiles().ifPresent(files -> check(files.vars()));
    play.writtenTasks()
        .flatMap(task -> task.location().role().stream())
        .forEach(role -> check(role.params()));
  }

  private void check(Task task, NamedFiles files) {
    check(task.inherited().vars());
    task.inherited().environment().forEach(this::check);
    task.loop().ifPresent(loop -> check(loop.over()));
    if (!task.has(ModuleTrait.TAKES_EXPRESSIONS)) {
      check(task.args());
    }
    found.addAll(
        MisreadArguments.in(
            task.module(), arguments(task), task.has(ModuleTrait.RENDERS_TEMPLATE)));
    if (task.has(ModuleTrait.SETS_VARIABLES) && task.args() instanceof Value.Entries variables) {
      checkKeywords(variables, task, files);
    }
    checkKeywords(task.inherited().vars(), task, files);
  }

  /** Returns the arguments as they are written, with pairs such as a=b as a mapping. */
  public static Value arguments(Task task) {
    return task.args() instanceof Value.Text pairs && !task.has(ModuleTrait.TAKES_COMMAND_LINE)
        ? KeyValueArgs.parse(pairs, new Diagnostics())
        : task.args();
  }

  /** Keywords such as name or tags are usual names of variables. */
  private void checkKeywords(Value.Entries variables, Task task, NamedFiles files) {
    for (String name :
        List.of("when", "loop", "with_items", "register", "run_once", "delegate_to", "no_log")) {
      if (variables.map().containsKey(name) && !mayBeUsed(name, variables, task, files)) {
        found.add(
            LintRule.MISREAD_VALUE.mistake(
                variables.keyPlace(name),
                "At this indentation, \"%s\" is a variable, and no keyword of the task. Move it to the left."
                    .formatted(name)));
      }
    }
  }

  /** Another file can use what an import or an include passes to it. */
  private static boolean mayBeUsed(
      String name, Value.Entries variables, Task task, NamedFiles files) {
    Place key = variables.keyPlace(name);
    SourceText source = key.source();
    boolean isNoLoop =
        name.equals("loop")
            && variables.map().get(name) instanceof Value.Text text
            && !text.template();
    // Within braces, no indentation can have slipped.
    boolean isInBraces =
        key.line() > 0
            && !source.lines().get(key.line() - 1).strip().equals(key.restOfLine().strip());
    Pattern use =
        Pattern.compile("(\\$\\{|\\[=|[<\\[][#@]|when:)[^}\n]*(?<![\\w.])" + name + "\\b(?!:)");
    return isNoLoop
        || isInBraces
        || task.has(ModuleTrait.INCLUDES_TASKS)
        || task.has(ModuleTrait.INCLUDES_ROLE)
        || !source.name().equals(task.location().module().source().name())
        || use.matcher(source.text()).find()
        || READS_TEMPLATE.matcher(Canonical.text(task.args())).find()
        || (task.has(ModuleTrait.RENDERS_TEMPLATE)
            && files.templateText(task).stream()
                .allMatch(text -> use.matcher(text).find() || READS_TEMPLATE.matcher(text).find()));
  }

  private void check(Value value) {
    if (seen.add(value)) {
      value.forEachScalar(this::checkScalar);
    }
  }

  private void checkScalar(Value value) {
    String rest =
        AnsibleRule.MISTAKES_ARE_OBEYED.appliesTo(value.place().language())
            ? ""
            : value.place().restOfLine();
    if (rest.isEmpty()) {
      return;
    }
    if (value instanceof Value.Text text && hasTypographicQuotes(text)) {
      report(
          LintRule.TYPOGRAPHIC_QUOTES.mistake(
              value.place(),
              "Typographic quotes do not quote: they are part of the value. Replace them with \" or '. To keep them, put the whole value in such quotes."));
    }
    // The first line of a block scalar has no syntax.
    if (!(value instanceof Value.Text text && text.text().startsWith(rest.stripTrailing()))) {
      checkLostPart(value, rest);
    }
  }

  private static boolean hasTypographicQuotes(Value.Text value) {
    String text = value.text();
    if (text.isEmpty()
        || text.charAt(0) < '\u2018'
        || !text.matches(
            "[\u201C\u201D\u201E].*[\u201C\u201D]|[\u2018\u2019\u201A].*[\u2018\u2019]")) {
      return false;
    }
    // A block scalar has its line for itself.
    String line = value.place().source().lines().get(value.place().line() - 1);
    int at = line.indexOf(text.charAt(0), value.place().column() - 1);
    return at > 0 && "\"'".indexOf(line.charAt(at - 1)) < 0 && !line.substring(0, at).isBlank();
  }

  private void checkLostPart(Value value, String rest) {
    Place place = value.place();
    // Before a number, a boolean or a quoted string, the bare tag asks for a string.
    if (rest.startsWith("! ")
        && value instanceof Value.Text
        && !rest.matches(
            "(?i)! +(?:[\"'|>].*|(?:[-+.\\d~]\\S*|true|false|yes|no|on|off|null)(?:\\s*[#,}\\]].*)?)")) {
      refuse(place, "YAML reads the \"!\" as a tag, and drops it.");
    } else if (rest.startsWith("&")) {
      if (!place.source().text().contains("*" + rest.substring(1).split("[\\s,}\\]]", 2)[0])) {
        refuse(
            place,
            "YAML reads the word with \"&\" as an anchor, and drops it. No alias uses it, so remove it.");
      }
    } else if (rest.indexOf('#') >= 0 && !rest.startsWith("\"") && !rest.startsWith("'")) {
      String after = rest.substring(Math.min(place.length(), rest.length()));
      String comment = "The \"#\" begins a comment, so the rest of the line is dropped.";
      if (value instanceof Value.Text text
          && text.text().matches(".*[=:]")
          && after.matches(" #[^\\s#].*")) {
        // The value ends where its own value would begin.
        refuse(place, comment);
      } else if (value instanceof Value.Null
          ? place.length() == 0 && after.matches("\\s*#[^\\s#]+\\s*")
          : value instanceof Value.Text && after.matches(" #\\d.*")) {
        // It can be a comment indeed.
        report(LintRule.MISREAD_VALUE.warning(place, comment + QUOTE));
      } else if (!(value instanceof Value.Null) && after.startsWith("#")) {
        refuse(place, comment);
      }
    }
  }

  private void refuse(Place place, String loss) {
    report(LintRule.MISREAD_VALUE.mistake(place, loss + QUOTE));
  }

  private void report(Diagnostic problem) {
    // The line may have a part of a secret that no mask covers.
    if (!skipped.contain(problem, Place.NONE)) {
      found.add(problem.withoutText());
    }
  }
}
