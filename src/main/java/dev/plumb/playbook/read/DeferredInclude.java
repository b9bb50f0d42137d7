package dev.plumb.playbook.read;

import dev.plumb.diagnostic.Place;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.ModuleTrait;
import dev.plumb.playbook.Include;
import dev.plumb.playbook.Task;
import dev.plumb.playbook.yaml.Decryption;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads an include when its arguments are known. */
final class DeferredInclude implements Include {

  private final Kind kind;
  private final ModuleRegistry modules;
  private final ProjectLayout layout;
  private final Decryption decryption;
  private final EarlyTemplates templates;
  private final Path playbookFolder;
  private final InheritedKeywords inherited;
  private final RoleReader.Variables variables;
  private final Place requestedAt;

  /** The kind of file. */
  enum Kind {
    TASKS,
    ROLE,
    VARS;

    static Optional<Kind> of(ModuleTrait trait) {
      return switch (trait) {
        case INCLUDES_TASKS -> Optional.of(TASKS);
        case INCLUDES_ROLE -> Optional.of(ROLE);
        case INCLUDES_VARS -> Optional.of(VARS);
        default -> Optional.empty();
      };
    }
  }

  /**
   * @param inherited the keywords that apply to the included tasks
   * @param params the parameters of a role
   * @param requestedAt where the include was requested
   */
  DeferredInclude(
      Kind kind,
      LoadContext context,
      Path playbookFolder,
      InheritedKeywords inherited,
      Value.Entries params,
      Place requestedAt) {
    this.kind = kind;
    this.modules = context.modules();
    this.layout = context.layout();
    this.decryption = context.decryption();
    this.templates = context.templates();
    this.playbookFolder = playbookFolder;
    this.inherited = inherited;
    this.variables = new RoleReader.Variables(Value.Entries.EMPTY, params, false);
    this.requestedAt = requestedAt;
  }

  @Override
  public IncludedTasks read(Map<String, String> args) {
    LoadContext context = new LoadContext(modules, layout, decryption, templates);
    TaskListReader lists = new TaskListReader(context, playbookFolder);
    Handlers handlers = new Handlers();
    String name = args.getOrDefault(kind == Kind.ROLE ? "name" : "file", "");
    List<Task> tasks =
        switch (kind) {
          case TASKS -> lists.imports().tasks(name, inherited, requestedAt, handlers);
          case ROLE ->
              lists
                  .roles()
                  .read(
                      name, RoleEntryPoints.of(args), variables, requestedAt, inherited, handlers);
          case VARS -> lists.imports().vars(args, Map.of(), inherited, requestedAt);
        };
    context.problems().throwIfErrors();
    return new IncludedTasks(tasks, handlers.all());
  }
}
