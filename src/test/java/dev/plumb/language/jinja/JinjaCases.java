package dev.plumb.language.jinja;

import dev.plumb.cli.run.LocalControllerAccess;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.template.Scope;
import dev.plumb.language.template.Templates;
import dev.plumb.process.TestEnvironments;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Evaluates Jinja2 for tests, and as a program for {@code system-tests/ansible/jinja}. */
public final class JinjaCases {

  private JinjaCases() {}

  /** Reads cases from the first file and writes answers to the second, one JSON value a line. */
  public static void main(String[] files) throws IOException {
    Templates templates = new Templates(controller());
    Scope scope = scope("{}", ".");
    List<String> answers = new ArrayList<>();
    for (String line : Files.readAllLines(Path.of(files[0]))) {
      Value.Entries request = JsonReader.readObject(line).orElseThrow();
      if (request.get("variables").isPresent()) {
        scope = scope(field(request, "variables"), field(request, "directory"));
      } else {
        answers.add(JsonWriter.write(answer(templates, request, scope)));
      }
    }
    Files.write(Path.of(files[1]), answers);
  }

  static String field(Value.Entries object, String name) {
    return object.get(name).orElseThrow().toString();
  }

  static ControllerAccess controller() {
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
    return new LocalControllerAccess(
        TestEnvironments.of(
            nowhere,
            nowhere,
            false,
            Map.of("HOME", "/home/ann", "COLOR", "red"),
            Path.of("."),
            Optional.empty()));
  }

  static Value yaml(String text, Language language) {
    return YamlReader.read(new SourceText("site.yml", text).in(language), new Diagnostics())
        .orElseThrow();
  }

  static Scope scope(String variables, String directory) {
    return scope(((Value.Entries) yaml(variables, Language.JINJA2)).map(), directory);
  }

  static Scope scope(Map<String, Value> variables, String directory) {
    return new Scope() {
      @Override
      public Optional<Value> lookup(String name) {
        return Optional.ofNullable(variables.get(name));
      }

      @Override
      public List<String> folders() {
        return List.of(directory);
      }

      @Override
      public Set<String> names() {
        return variables.keySet();
      }
    };
  }

  /** Returns a mapping with {@code value} or {@code error}. */
  static Value.Entries answer(Templates templates, Value.Entries request, Scope scope) {
    SourceText source = new SourceText("case", field(request, "text")).in(Language.JINJA2);
    Value.Text text = Value.written(source.text(), Place.of(source, 1, 1));
    try {
      return Value.object(
          "value",
          switch (field(request, "kind")) {
            case "file" -> templates.renderFile(source, scope);
            case "condition" -> templates.holds(text, scope);
            default -> templates.render(text, scope);
          });
    } catch (BadInputException e) {
      return Value.object("error", e.diagnostics().getFirst().detail());
    }
  }
}
