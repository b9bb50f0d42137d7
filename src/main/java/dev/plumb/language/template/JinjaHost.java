package dev.plumb.language.template;

import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.function.JinjaPlugins;
import dev.plumb.language.function.VaryingValues;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyDateTime;
import dev.plumb.language.function.python.PyRange;
import dev.plumb.language.jinja.InterpreterHost;
import dev.plumb.language.jinja.LoadedTemplate;
import dev.plumb.language.jinja.syntax.SyntaxOptions;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What one Jinja2 template reaches. Its changes of variables are visible only to itself. */
final class JinjaHost implements InterpreterHost {

  private final JinjaVariables variables;
  private final Rendering rendering;
  private final Map<String, Object> used = new HashMap<>();

  JinjaHost(JinjaVariables variables) {
    this.variables = variables;
    this.rendering = variables.rendering();
  }

  @Override
  public @Nullable Object variable(String name) {
    Object value = used.get(name);
    if (value == null) {
      value = variables.get(name);
      if (value != null) {
        used.put(name, value);
      }
    }
    return value;
  }

  @Override
  public Set<String> variables() {
    return rendering.scope().names();
  }

  @Override
  public Set<String> suggestions() {
    return rendering.scope().suggestions();
  }

  @Override
  public Redaction redaction() {
    return rendering.redaction();
  }

  @Override
  public ControllerAccess controller() {
    return rendering.controller();
  }

  @Override
  public String folder() {
    return rendering.scope().lookup("playbook_dir").map(Value::toString).orElse(".");
  }

  @Override
  public List<String> folders(String kind) {
    List<String> usual = rendering.scope().folders(kind);
    return kind.equals("templates")
        ? Stream.concat(usual.stream(), variables.templateFolders().stream()).distinct().toList()
        : usual;
  }

  @Override
  public Optional<LoadedTemplate> template(String name, SyntaxOptions options) {
    return controller()
        .find(name, folders("templates"))
        .map(path -> rendering.compiler().jinja().load(TemplateSource.file(read(path)), options));
  }

  private SourceText read(String path) {
    return new SourceText(path, controller().file(path, List.of("."))).in(Language.JINJA2);
  }

  @Override
  public Object renderFile(
      String name, String path, Map<String, Object> given, Map<String, Object> more) {
    SyntaxOptions options = SyntaxOptions.DEFAULT;
    for (String option : SyntaxOptions.names()) {
      Object value = given.getOrDefault(option, Py.NONE);
      options = value == Py.NONE ? options : options.with(option, Py.str(value));
    }
    countInclude();
    return renderFile(name, read(path), options, more::get);
  }

  /** Renders a file with the variables that Ansible adds for it. */
  Object renderFile(
      String name,
      SourceText file,
      SyntaxOptions options,
      Function<String, @Nullable Object> more) {
    Path path = controller().paths().absolute(Path.of(file.name()));
    String folder = String.valueOf(path.getParent());
    return variables
        .with(variable -> ofFile(variable, name, path.toString()), List.of())
        .with(more, List.of(folder + "/templates", folder))
        .render(TemplateSource.file(file), options);
  }

  private @Nullable Object ofFile(String variable, String name, String path) {
    return switch (variable) {
      case "template_path" -> name;
      case "template_fullpath" -> path;
      case "template_destpath" -> Py.NONE;
      case "template_host" -> controller().hostName();
      case "template_run_date" -> PyDateTime.of(now(), false);
      case "template_uid" ->
          ownerAndTime(path).map(found -> found.attributes().owner().getName()).orElse(null);
      case "template_mtime" ->
          ownerAndTime(path)
              .map(found -> PyDateTime.of(found.attributes().lastModifiedTime().toInstant(), false))
              .orElse(null);
      default -> null;
    };
  }

  private Optional<ControllerAccess.PathStatus> ownerAndTime(String path) {
    controller().paths().require("the owner and time of " + path);
    return controller().status(path, true);
  }

  @Override
  public Object embedded(String template, Place place) {
    return variables.render(
        new TemplateSource(template, TemplateSource.Kind.TEXT, place), SyntaxOptions.DEFAULT);
  }

  @Override
  public List<String> hosts(String pattern) {
    return rendering.scope().hosts(pattern);
  }

  @Override
  public Optional<JinjaPlugins> plugins() {
    return rendering.plugins();
  }

  @Override
  public boolean pluginPrecedes(JinjaPlugins.Kind kind, String name) {
    return rendering.pluginPrecedes(kind, name);
  }

  @Override
  public VaryingValues varying() {
    return rendering.scope().varying();
  }

  @Override
  public void countStep() {
    rendering.meter().step();
  }

  @Override
  public void countCall() {
    rendering.meter().call();
  }

  @Override
  public void countInclude() {
    rendering.meter().include();
  }

  @Override
  public void countItems(Object value) {
    if (value instanceof List<?> list && !(value instanceof PyRange)) {
      rendering.meter().visit(list.size());
    }
  }
}
