package dev.plumb.tool.convert;

import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.language.template.Templates;
import dev.plumb.module.Argument;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.project.playbook.PlaybookKeywords;
import dev.plumb.project.playbook.Remedy;
import dev.plumb.yaml.YamlOutline;
import dev.plumb.yaml.YamlOutline.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds modules and arguments that plumb does not have. */
final class TaskCheck {

  /** Something in a task that plumb does not have. */
  record Problem(YamlOutline at, String text) {
    Problem {
      text = text.strip();
    }
  }

  private static final String PREFIXES =
      "(ansible\\.(builtin|legacy|posix)|community\\.(general|docker|crypto|mysql|postgresql))\\.";

  private static final String INCLUDES =
      "(ansible\\.builtin\\.)?(import|include)(_(tasks|role|playbook|vars))?";

  private final ModuleRegistry modules;

  TaskCheck(ModuleRegistry modules) {
    this.modules = modules;
  }

  /**
   * Returns whether a mapping is a task.
   *
   * @param listed whether it is in a list of tasks, so that an unknown key is an unknown module
   */
  boolean isTask(YamlOutline mapping, boolean listed) {
    List<YamlOutline.Entry> actions = actions(mapping);
    return actions.size() == 1
        && mapping.get("hosts").isEmpty()
        && (listed
            || isInclude(actions.getFirst())
            || modules.find(name(actions.getFirst())).isPresent());
  }

  private static boolean isInclude(YamlOutline.Entry action) {
    return action.key().text().matches(INCLUDES);
  }

  /** Returns the name of a task's module as the task has it. */
  static String module(YamlOutline task) {
    return actions(task).getFirst().key().text();
  }

  /** Returns what plumb does not have of a task's module. */
  List<Problem> check(YamlOutline task) {
    YamlOutline.Entry action = actions(task).getFirst();
    return isInclude(action) ? List.of() : check(action);
  }

  /**
   * Returns whether an argument is a part of the SELinux context of a file that plumb's module does
   * not set, which has no effect on hosts without SELinux.
   *
   * @param name the module that the arguments belong to
   */
  boolean isLabel(String name, YamlOutline arguments, YamlOutline.Entry argument) {
    return !arguments.flow()
        && arguments.entries().size() > 1
        && argument.key().text().matches("se(user|role|type|level)")
        && modules
            .find(name.replaceFirst("^" + PREFIXES, ""))
            .map(module -> module.reader().args())
            .filter(known -> known.stream().anyMatch(TaskCheck::isMode))
            .filter(known -> known.stream().noneMatch(arg -> arg.name().equals("setype")))
            .isPresent();
  }

  /** Templates are translated with the default options, and FreeMarker has no others. */
  private static boolean isSyntaxOption(String argument) {
    return Templates.JINJA_OPTION.matcher(argument).matches();
  }

  private static boolean isMode(Argument argument) {
    return argument.names().contains("mode");
  }

  /** Returns the remedy for a keyword of a play, block or task that plumb does not support. */
  Optional<Remedy> unsupported(YamlOutline mapping, String key) {
    boolean play = mapping.get("hosts").isPresent();
    if (!play && mapping.get("block").isEmpty() && !isTask(mapping, false)) {
      return Optional.empty();
    }
    Set<String> known = play ? PlaybookKeywords.PLAY : PlaybookKeywords.TASK;
    return known.contains(key) || key.startsWith("with_")
        ? Optional.empty()
        : PlaybookKeywords.unsupported(key);
  }

  private static List<YamlOutline.Entry> actions(YamlOutline mapping) {
    return mapping.entries().stream().filter(entry -> !isKeyword(entry.key().text())).toList();
  }

  private static boolean isKeyword(String key) {
    return PlaybookKeywords.TASK.contains(key)
        || PlaybookKeywords.BLOCK_PARTS.contains(key)
        || PlaybookKeywords.unsupported(key).isPresent();
  }

  private static String name(YamlOutline.Entry action) {
    return action.key().text().replaceFirst("^" + PREFIXES, "");
  }

  private List<Problem> check(YamlOutline.Entry action) {
    String name = name(action);
    var module = modules.find(name);
    if (module.isEmpty()) {
      return List.of(
          new Problem(
              action.key(),
              "plumb has no module \"%s\". %s"
                  .formatted(name, DidYouMean.suggestion(name, modules.names()).strip())));
    }
    List<Argument> args = module.get().reader().args();
    if (action.value().kind() != Kind.MAPPING || args.stream().anyMatch(Argument::rest)) {
      return List.of();
    }
    Set<String> known =
        args.stream().flatMap(arg -> arg.names().stream()).collect(Collectors.toSet());
    List<Problem> problems = new ArrayList<>();
    for (YamlOutline.Entry argument : action.value().entries()) {
      if ((!known.contains(argument.key().text()) || isSyntaxOption(argument.key().text()))
          && !isLabel(name, action.value(), argument)) {
        problems.add(
            new Problem(
                argument.key(),
                "The module \"%s\" has no argument \"%s\". %s"
                    .formatted(
                        name,
                        argument.key().text(),
                        DidYouMean.suggestion(argument.key().text(), List.copyOf(known)).strip())));
      }
    }
    return problems;
  }
}
