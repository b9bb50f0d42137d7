package dev.plumb.language.template;

import dev.plumb.diagnostic.SourceText;
import freemarker.cache.TemplateLoader;
import freemarker.core.Environment;
import freemarker.core.FirstDirective;
import freemarker.core.Misreading;
import freemarker.template.Template;
import java.io.Reader;
import java.io.StringReader;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the templates that {@code <#include>} and {@code <#import>} name: where the task searches
 * for templates. A name that begins with a slash is relative to these directories, another one to
 * the template that includes it.
 */
final class IncludedTemplates implements TemplateLoader {

  private static final Object RENDERING = new Object();

  /** Lets a template include others. */
  static void allow(Environment environment, Rendering rendering) {
    environment.setCustomState(RENDERING, rendering);
  }

  /** Reports what FreeMarker misreads in a template that the current one includes. */
  static void reportTraps(Template included, Optional<FirstDirective> indented) {
    if (Environment.getCurrentEnvironment().getCustomState(RENDERING)
        instanceof Rendering rendering) {
      List<Misreading> found = rendering.compiler().traps().in(included, indented);
      rendering
          .compiler()
          .traps()
          .report(
              Objects.requireNonNull(rendering.included().get(included.getSourceName())),
              new TemplateCompiler.Compiled(included, false, 0, found, indented, true));
    }
  }

  @Override
  public @Nullable Object findTemplateSource(String name) {
    Environment current = Environment.getCurrentEnvironment();
    if (current == null || !(current.getCustomState(RENDERING) instanceof Rendering rendering)) {
      return null;
    }
    List<String> folders = rendering.scope().folders("templates");
    Optional<String> text =
        rendering
            .controller()
            .find(name, folders)
            .map(path -> rendering.controller().file(path, folders));
    // Its lines are not shown, because the file may have been encrypted.
    text.ifPresent(found ->
        rendering.included().put(name, TemplateSource.file(SourceText.hidden(name, found))));
    return text.orElse(null);
  }

  @Override
  public long getLastModified(Object text) {
    return -1;
  }

  @Override
  public Reader getReader(Object text, String encoding) {
    return new StringReader(MaskedBrackets.mask(text.toString()));
  }

  @Override
  public void closeTemplateSource(Object text) {}
}
