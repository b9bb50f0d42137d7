package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.engine.files.ArchiveReader;
import dev.plumb.engine.files.LocalFiles;
import dev.plumb.engine.files.SourceDirectories;
import dev.plumb.engine.vars.HostScope;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.language.template.Templates;
import dev.plumb.module.ArgContext;
import dev.plumb.module.KeyValueArgs;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.RunContext;
import dev.plumb.module.internal.TemplateNames;
import dev.plumb.project.playbook.SearchPath;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.RunAs;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.FileSource;
import dev.plumb.value.FileTree;
import dev.plumb.value.LocalDestination;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Renders the arguments of a task on a host.
 *
 * @param decrypts whether encrypted files are decrypted
 */
record RenderedArgs(
    Templates templates,
    LocalFiles files,
    Redaction redaction,
    TaskInstance instance,
    HostScope scope,
    HostVars target,
    RunAs runAs,
    DelegatedCopy delegated,
    boolean decrypts)
    implements RunContext {

  @Override
  public Value render(Value value) {
    return templates.render(value, scope);
  }

  /** Ansible content does without FreeMarker, which takes a tenth of a second to load. */
  @Override
  public Optional<Value> variable(String name) {
    if (!instance.task().isAnsible()) {
      return RunContext.super.variable(name);
    }
    Place task = instance.task().location().place();
    return scope.lookup(name).map(_ -> render(new Value.Text("{{ " + name + " }}", true, task)));
  }

  @Override
  public Content file(String name, Place place) {
    return files.file(local(name), instance.task(), instance.play(), place);
  }

  @Override
  public String text(String name, Place place) {
    return files.text(local(name), instance.task(), instance.play(), place);
  }

  @Override
  public Bytes beginning(Content archive) {
    return ArchiveReader.beginning(archive);
  }

  @Override
  public Optional<Value> written(String argument) {
    return instance.task().args() instanceof Value.Entries args
        ? args.get(argument).map(this::render)
        : Optional.empty();
  }

  @Override
  public String firstValue(List<String> key, String value) {
    return scope.firstValue(target, key, value);
  }

  @Override
  public Content program(String name, Place place) {
    return files.program(local(name), instance.task(), instance.play(), place);
  }

  @Override
  public FileSource source(String name, Place place) {
    return files.source(local(name), instance.task(), instance.play(), place, decrypts);
  }

  @Override
  public WithDirectories sourceWithDirectories(String name, String fileAbove, Place place) {
    // Ansible normalizes only relative paths, and for rsync DIRECTORY/. means the contents.
    boolean endsInDot =
        name.matches("/.*/\\.") && AnsibleRule.UPLOAD_AS_BY_RSYNC.appliesTo(place.language());
    FileSource source = source(endsInDot ? name + "/" : name, place);
    SourceDirectories found =
        files.directories(local(name), source, fileAbove, instance.task(), instance.play(), place);
    return new WithDirectories(source, found.modes(), found.filesAbove());
  }

  @Override
  public ArgContext withoutDecryption() {
    return new RenderedArgs(
        templates, files, redaction, instance, scope, target, runAs, delegated, false);
  }

  @Override
  public FileTree folder(String name, String ignoreFile, Place place) {
    return files.folder(local(name), ignoreFile, instance.task(), instance.play(), place);
  }

  @Override
  public Content template(String name, Place place) {
    SourceText file = templateFile(name, place);
    return Content.utf8(
        templates.renderFile(name, file.in(place.language()), taskArgs(place), scope));
  }

  @Override
  public FileSource templateSource(String name, Place place) {
    Optional<FileSource.Folder> folder =
        files.templateTree(inHome(name), instance.task(), instance.play(), place);
    if (folder.isEmpty()) {
      return RunContext.super.templateSource(name, place);
    }
    scope.refuseIfSpeculative();
    FileTree stored = folder.get().tree();
    FileTree tree =
        new FileTree(
            stored.name(),
            stored.entries().stream().map(entry -> rendered(name, stored, entry, place)).toList());
    return new FileSource.Folder(folder.get().name(), folder.get().contents(), tree, tree);
  }

  /** Renders an entry of a directory if it is a template. It keeps its name. */
  private FileTree.Entry rendered(String folder, FileTree tree, FileTree.Entry entry, Place place) {
    if (!(entry instanceof FileTree.Entry.File(String path, _, FileMode mode))
        || !TemplateNames.isTemplate(path, instance.task().language())) {
      return entry;
    }
    SourceText file = templates.drafted(files.template(tree, entry, place)).in(place.language());
    String name = Path.of(folder, path).toString();
    return new FileTree.Entry.File(
        path, Content.utf8(templates.renderFile(name, file, taskArgs(place), scope)), mode);
  }

  @Override
  public void refuse(List<Diagnostic> mistakes) {
    templates.skipped().refuse(mistakes, scope.taskPlace());
  }

  private SourceText templateFile(String name, Place place) {
    return templates.drafted(files.template(inHome(name), instance.task(), instance.play(), place));
  }

  /** Returns the arguments of the task, among which Jinja2 has options. */
  private Value.Entries taskArgs(Place place) {
    Value args = instance.task().args();
    if (args instanceof Value.Text text && place.language() == Language.JINJA2) {
      args =
          text.text().strip().startsWith("{")
              ? render(text)
              : KeyValueArgs.parse(text, new Diagnostics());
    }
    return args instanceof Value.Entries entries ? entries : Value.Entries.EMPTY;
  }

  /** Expands {@code ~} in a path of the control machine. */
  private String local(String written) {
    // Unlike a template, it may be a large file or a whole tree.
    scope.refuseIfSpeculative();
    return inHome(written);
  }

  private String inHome(String written) {
    return written.equals("~") || written.startsWith("~/")
        ? render(new Value.Text("${env('HOME')}", true, Place.NONE)) + written.substring(1)
        : written;
  }

  @Override
  public LocalDestination destination(String written) {
    String path = local(written);
    Path playbook = Path.of(instance.play().place().source().name());
    return new LocalDestination(
        files
            .requireUnwritten(Path.of(SearchPath.parentFolder(playbook)).resolve(path))
            .toAbsolutePath()
            .normalize()
            .toString(),
        path.endsWith("/"),
        scope.host());
  }

  @Override
  public FileMode templateMode(String name, Place place) {
    return files.mode(
        Path.of(files.template(inHome(name), instance.task(), instance.play(), place).name()),
        place);
  }

  @Override
  public boolean holds(Value expression) {
    return templates.asserts(expression, scope);
  }

  /**
   * As in Ansible, tasks begin in the home directory of the login user; local ones beside the
   * playbook.
   */
  @Override
  public String absolutePath(String path) {
    if (delegated.betweenHosts()) {
      throw new IllegalArgumentException(
          "must be an absolute path in a copy between two hosts, but was \"" + path + "\"");
    }
    String written = path.replaceFirst("^\\$HOME(?=/|$)", "~");
    if (written.matches("(?s)\\$[A-Za-z_].*")) {
      throw new IllegalArgumentException(
          "must not begin with a variable of the host other than $HOME, but was \""
              + path
              + "\"; use ${ansible_env.NAME}");
    }
    if (!written.startsWith("~")) {
      return scope.home(target, HostScope.WORKING_DIRECTORY) + "/" + written;
    }
    int slash = (written + "/").indexOf('/');
    String user = written.substring(1, slash);
    try {
      return scope.home(
              target, user.isEmpty() ? runAs.user().map(UserName::value).orElse("") : user)
          + written.substring(slash);
    } catch (BadInputException e) {
      if (user.isEmpty()
          || !AnsibleRule.UNKNOWN_HOME_STAYS.appliesTo(instance.task().language())
          || !ProblemKind.HOME_NOT_FOUND.matches(e.diagnostics().getFirst())) {
        throw e;
      }
      // As in Ansible, the name of an unknown user stays: roles look into a home before they create
      // it.
      return scope.home(target, HostScope.WORKING_DIRECTORY) + "/" + written;
    }
  }

  @Override
  public String resolve(String directory) {
    return scope.resolve(target, runAs, directory);
  }

  @Override
  public void registerSecret(Secret secret) {
    redaction.register(secret);
  }

  @Override
  public Value.Entries impliedArgs() {
    Task task = instance.task();
    if (task.has(ModuleTrait.RUNS_SHELL)
        && AnsibleRule.SHELL_EXECUTABLE.appliesTo(task.language())) {
      return variable("ansible_shell_executable")
          .filter(shell -> shell.toString().matches("\\S+"))
          .map(shell -> Value.object("executable", shell))
          .orElse(Value.Entries.EMPTY);
    }
    return delegated.args();
  }
}
