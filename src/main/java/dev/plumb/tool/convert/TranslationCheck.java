package dev.plumb.tool.convert;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.language.template.Scope;
import dev.plumb.language.template.Templates;
import dev.plumb.value.Redaction;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Renders originals and their translations with the variables of the project, and compares the
 * results. No lookup runs. An original that needs a host, or that fails, proves nothing.
 */
final class TranslationCheck implements Scope {

  /** Results of these differ from call to call. */
  private static final Pattern RANDOM =
      Pattern.compile("\\|\\s*(?:\\w+\\.)*(?:random|shuffle|password_hash)");

  private static final int SHOWN = 60;

  private final Templates templates = new Templates();
  private final Map<String, Value> variables = new HashMap<>();

  /** Adds the variables of a file of variables, or of the plays in a playbook. */
  void read(SourceText source, boolean hasVariables) {
    switch (YamlReader.read(source.in(Language.JINJA2), new Diagnostics())
        .orElse(Value.nothing())) {
      case Value.Entries entries when hasVariables -> add(entries);
      case Value.Items plays -> {
        for (Value play : plays.list()) {
          if (play instanceof Value.Entries keys
              && keys.get("hosts").isPresent()
              && keys.get("vars").orElse(null) instanceof Value.Entries vars) {
            add(vars);
          }
        }
      }
      default -> {}
    }
  }

  private void add(Value.Entries more) {
    // The report shows results.
    more.map()
        .forEach((name, value) ->
            variables.putIfAbsent(
                name,
                Redaction.isSecretName(name)
                    ? new Value.Unknown("it is a secret", Place.NONE)
                    : value));
  }

  @Override
  public Optional<Value> lookup(String name) {
    return Optional.ofNullable(variables.get(name));
  }

  @Override
  public Set<String> names() {
    return variables.keySet();
  }

  /** Returns how the translation of a string differs, if it does. */
  Optional<String> ofValue(String original, String translation) {
    return difference(original, translation, source -> templates.render(written(source), this));
  }

  Optional<String> ofCondition(String original, String translation) {
    return difference(original, translation, source -> templates.holds(written(source), this));
  }

  Optional<String> ofFile(String original, String translation) {
    return difference(original, translation, source -> templates.renderFile(source, this));
  }

  private static Value written(SourceText source) {
    return Value.written(source.text(), Place.of(source, 1, 1));
  }

  private Optional<String> difference(
      String original, String translation, Function<SourceText, Object> render) {
    if (RANDOM.matcher(original).find()) {
      return Optional.empty();
    }
    String wanted;
    String found;
    try {
      wanted = shown(render.apply(new SourceText("the original", original).in(Language.JINJA2)));
      // A translation that fails reports that itself, and a condition may guard it.
      found = shown(render.apply(new SourceText("the translation", translation)));
    } catch (BadInputException | UnknownValueException _) {
      return Optional.empty();
    }
    int at = Arrays.mismatch(wanted.toCharArray(), found.toCharArray());
    return at < 0
        ? Optional.empty()
        : Optional.of(
            "With the variables of the project, Ansible yields %s, but the translation yields %s. Correct it, or run the original with --ansible."
                .formatted(excerpt(wanted, at), excerpt(found, at)));
  }

  /** Templates are renamed on purpose, and Ansible has null for an empty result. */
  private static String shown(Object result) {
    return result instanceof Value.Null ? "" : result.toString().replace(".ftl", ".j2");
  }

  private static String excerpt(String text, int at) {
    int start = Math.max(text.lastIndexOf('\n', at - 1) + 1, at - SHOWN / 2);
    String line =
        text.substring(start, Math.min(text.length(), start + SHOWN))
            .replaceFirst("(?s)(?<=\n).*", "");
    return "\"" + line.replace("\n", "\\n") + "\"";
  }
}
