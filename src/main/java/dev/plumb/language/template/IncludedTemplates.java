package dev.plumb.language.template;

import dev.plumb.diagnostic.ConflictMarkers;
import dev.plumb.diagnostic.SourceText;
import freemarker.cache.TemplateLoader;
import freemarker.core.Environment;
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

  /** Refuses the mistakes of a template that the current one includes. */
  static void refuseMistakes(Template included) {
    if (Environment.getCurrentEnvironment().getCustomState(RENDERING)
        instanceof Rendering rendering) {
      String name = included.getSourceName();
      TemplateSource written = Objects.requireNonNull(rendering.included().get(name));
      rendering.refuse(ConflictMarkers.in(name, written.text()));
      rendering.refuse(TemplateTraps.mistakes(written, Misreading.in(included), 0));
    }
  }

  @Override
  public @Nullable Object findTemplateSource(String name) {
    Environment current = Environment.getCurrentEnvironment();
    if (current == null || !(current.getCustomState(RENDERING) instanceof Rendering rendering)) {
      return null;
    }
    List<String> folders = rendering.scope().folders("templates");
    Optional<TemplateSource> written =
        rendering
            .controller()
            .find(name, folders)
            .map(path -> rendering.controller().file(path, folders))
            // Its lines are not shown, because the file may have been encrypted.
            .map(text -> TemplateSource.file(SourceText.hidden(name, text)));
    written.ifPresent(found -> rendering.included().put(name, found));
    return written.map(TemplateSource::text).orElse(null);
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
