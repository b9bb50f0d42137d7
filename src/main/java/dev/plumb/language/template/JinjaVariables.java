package dev.plumb.language.template;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.language.function.python.LazyDict;
import dev.plumb.language.function.python.LazyList;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyValues;
import dev.plumb.language.jinja.Interpreter;
import dev.plumb.language.jinja.syntax.SyntaxOptions;
import dev.plumb.value.MappingKeyType;
import dev.plumb.value.SharedValues;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The variables of a scope as Python's values. Their parts are rendered on first use, each in its
 * own language; an error in a part matters only if the part is used. Not thread-safe.
 */
final class JinjaVariables {

  private final Rendering rendering;
  private final Function<String, @Nullable Object> local;
  private final List<String> folders;
  private final Map<String, Object> rendered = new HashMap<>();
  private final Set<String> inProgress = new LinkedHashSet<>();

  /** The values that strings came from, by identity. */
  private final Map<Object, Value.Text> origins;

  JinjaVariables(Rendering rendering) {
    this(rendering, _ -> null, List.of(), new IdentityHashMap<>());
  }

  private JinjaVariables(
      Rendering rendering,
      Function<String, @Nullable Object> local,
      List<String> folders,
      Map<Object, Value.Text> origins) {
    this.rendering = rendering;
    this.local = local;
    this.folders = folders;
    this.origins = origins;
  }

  /**
   * Returns these variables with others that override them.
   *
   * @param templateFolders where included templates are searched in addition
   */
  JinjaVariables with(Function<String, @Nullable Object> more, List<String> templateFolders) {
    return new JinjaVariables(
        rendering,
        name -> Optional.ofNullable(more.apply(name)).orElseGet(() -> local.apply(name)),
        templateFolders,
        origins);
  }

  Rendering rendering() {
    return rendering;
  }

  List<String> templateFolders() {
    return folders;
  }

  /** Returns a value that the caller may change; null if there is no such variable. */
  @Nullable Object get(String name) {
    Object own = local.apply(name);
    if (own != null) {
      return LazyDict.isolated(own);
    }
    Optional<Value> value = rendering.scope().lookup(name);
    if (value.isEmpty() && name.equals("vars")) {
      return new LazyDict(new AllVariables());
    }
    return value.map(found -> adapt(found, name)).orElse(null);
  }

  /**
   * @param path how a template refers to the value: {@code etcd.port}
   */
  Object adapt(Value value, String path) {
    return switch (value) {
      case Value.Text text when text.template() -> LazyDict.isolated(variable(text, path));
      case Value.Text text -> {
        rendering.redaction().registerByName(path, text);
        origins.put(text.text(), text);
        yield text.text();
      }
      case Value.Items items ->
          new LazyList(items, i -> adapt(items.list().get(i), path + "[" + i + "]"));
      case Value.Entries entries -> new LazyDict(new Members(entries, path));
      default -> PyValues.of(value);
    };
  }

  private Object variable(Value.Text text, String path) {
    Object known = rendered.get(path);
    if (known != null) {
      return known;
    }
    if (!inProgress.add(path)) {
      return PyError.of(RenderErrors.cycle(text, path, inProgress).diagnostics().getFirst());
    }
    try {
      Object value = render(text, path);
      if (value instanceof String string) {
        rendering.redaction().registerByName(path, Value.text(string));
      }
      rendered.put(path, value);
      return value;
    } finally {
      inProgress.remove(path);
    }
  }

  private Object render(Value.Text text, String path) {
    if (text.place().language() == Language.JINJA2) {
      JinjaVariables there =
          rendering
              .scope()
              .scopeOf(path)
              .map(other -> new JinjaVariables(rendering.in(other), _ -> null, folders, origins))
              .orElse(this);
      return there.render(TemplateSource.text(text), SyntaxOptions.DEFAULT);
    }
    try {
      return PyValues.of(rendering.renderDeep(text, path));
    } catch (BadInputException e) {
      return PyError.of(e.diagnostics().getFirst());
    }
  }

  /** Returns the value of a template, which may be a {@link PyError}. */
  Object render(TemplateSource written, SyntaxOptions options) {
    if (!options.isTemplate(written.text())) {
      return written.text();
    }
    Object result;
    try {
      result =
          Interpreter.render(
              rendering.compiler().jinja().load(written, options), new JinjaHost(this));
    } catch (PyError syntaxError) {
      return syntaxError;
    }
    // Jinja2 removes line breaks at the end; Ansible restores them.
    int missing =
        result instanceof String text ? breaksAtEnd(written.text()) - breaksAtEnd(text) : 0;
    return missing > 0 ? result + options.newline().repeat(missing) : result;
  }

  private static int breaksAtEnd(String text) {
    int end = text.length();
    while (end > 0 && text.charAt(end - 1) == '\n') {
      end--;
    }
    return text.length() - end;
  }

  /** Returns the source of a string if the user wrote it, and so it may be code. */
  Optional<Value.Text> written(String text) {
    return Optional.ofNullable(origins.get(text))
        .filter(origin -> origin.place().known() && origin.place().source().text().contains(text));
  }

  /**
   * Converts a result, with everything in it.
   *
   * @throws PyError if a part is undefined or has failed
   */
  Value toValue(Object result, Place place) {
    Value unread = PyValues.shared(result);
    rendering.meter().add(unread == null ? 1 : SharedValues.weight(unread));
    if (result instanceof String text) {
      rendering.meter().addText(text);
      Value.Text origin = origins.get(text);
      if (origin != null && origin.place().known()) {
        return origin;
      }
    }
    return PyValues.toValue(result, place, part -> toValue(part, place));
  }

  private final class AllVariables implements LazyDict.Original {
    @Override
    public @Nullable Object get(Object key) {
      return JinjaVariables.this.get(Py.str(key));
    }

    @Override
    public boolean has(Object key) {
      return rendering.scope().lookup(Py.str(key)).isPresent();
    }

    @Override
    public Collection<?> keys() {
      return rendering.scope().names().stream().filter(this::has).toList();
    }
  }

  private final class Members implements LazyDict.Original {
    private final Value.Entries entries;
    private final String path;

    Members(Value.Entries entries, String path) {
      this.entries = entries;
      this.path = path;
    }

    @Override
    public Value.@Nullable Entries shared() {
      return SharedValues.isShared(entries) ? entries : null;
    }

    /** Returns plumb's string for a key. A boolean or a float has several spellings. */
    private String name(Object key) {
      String usual = key instanceof Boolean ? key.toString() : Py.str(key);
      return (key instanceof Boolean || key instanceof Double) && !entries.map().containsKey(usual)
          ? entries.map().keySet().stream()
              .filter(name -> PyValues.key(entries, name).equals(key))
              .findFirst()
              .orElse(usual)
          : usual;
    }

    private Optional<Value> find(Object key) {
      String name = name(key);
      if (entries.keyPlaces().containsKey(name)
          && (key instanceof Long) != (PyValues.key(entries, name) instanceof Long)) {
        return Optional.empty();
      }
      Optional<Value> found =
          entries
              .get(name)
              .or(() -> rendering.scope().complete(entries, path, Optional.of(name)).get(name));
      if (found.isEmpty() && entries.open()) {
        throw new UnknownValueException("\"" + path + "." + name + "\" depends on an earlier task");
      }
      if (found.isPresent()) {
        rendering.scope().noteMember(path, name, found.get());
      }
      return found;
    }

    @Override
    public @Nullable Object get(Object key) {
      return find(key).map(value -> adapt(value, path + "." + key)).orElse(null);
    }

    @Override
    public boolean has(Object key) {
      return find(key).isPresent();
    }

    @Override
    public Collection<?> keys() {
      if (entries.open()) {
        throw new UnknownValueException("\"" + path + "\" depends on an earlier task");
      }
      Value.Entries all = rendering.scope().complete(entries, path, Optional.empty());
      for (String name : all.map().keySet()) {
        if (name.indexOf('{') >= 0 && MappingKeyType.isTemplate(all, name)) {
          origins.put(name, new Value.Text(name, true, all.keyPlace(name)));
        }
      }
      return all.map().keySet().stream().map(name -> PyValues.key(all, name)).toList();
    }
  }
}
