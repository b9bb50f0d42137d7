package dev.plumb.project.ansible;

import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.language.function.python.PyValues;
import dev.plumb.module.internal.Interactive;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs an action plugin in a process of the installed Ansible, which reaches the host only through
 * plumb.
 */
final class ActionPluginModule extends PluginModule
    implements Interactive<PluginModule.Spec, PluginModule.Answer> {
  private static final Answer DRY_RUN_DUE =
      new Answer(Verdict.NOT_RUN, Value.object("dry_run", "due"));

  /** The line may have secrets, so it is the first line of the input. */
  private static final String RUN =
      "# command of an action plugin\nIFS= read -r line && eval \"$(printf %b \"$line\")\"";

  /** For a plugin that copies files over its own connection. */
  private static final Duration TRANSFER_LIMIT = Duration.ofHours(12);

  private final Locations locations;
  private final ActionProcess process;

  ActionPluginModule(String name, Locations locations, ActionProcess process) {
    super(name);
    this.process = process;
    this.locations = locations;
  }

  @Override
  public String mark() {
    return "Ansible's action plugin " + name();
  }

  @Override
  public Probe<Answer> probe(Spec spec) {
    return Probe.constant(DRY_RUN_DUE);
  }

  @Override
  public boolean awaitsProbe(Answer state) {
    return state.equals(DRY_RUN_DUE);
  }

  /** With this step, the engine locks the host and notes the handlers before the plugin starts. */
  @Override
  Command command(Spec spec, boolean check) {
    return Command.of("true");
  }

  @Override
  public Reading<Answer> interact(Spec spec, boolean isProbe, Services services) {
    try (ActionProcess.Call python = process.call(absolute(locations.collectionRoots()))) {
      return serve(python, request(spec, isProbe, services), services);
    } catch (IOException e) {
      return Reading.unreadable(mark() + " did not finish: " + e.getMessage() + ".");
    } catch (UnknownValueException e) {
      return isProbe
          ? Reading.of(unprobed())
          : Reading.unreadable(mark() + " needs an unknown value: " + e.getMessage() + ".");
    }
  }

  private Value request(Spec spec, boolean check, Services services) {
    Map<String, Value> plugins = new LinkedHashMap<>();
    for (String kind : List.of("action", "filter", "lookup", "module_utils", "modules", "test")) {
      plugins.put(kind, absolute(locations.plugins(kind).stream()));
    }
    return Value.object(
        "name",
        name(),
        "args",
        spec.passed(),
        "check",
        check,
        "diff",
        services.showsDiff(),
        "keywords",
        services.keywords(),
        "plugins",
        plugins,
        "login",
        services.login());
  }

  private static Value absolute(Stream<Path> paths) {
    return Value.texts(
        paths.filter(Files::isDirectory).map(path -> path.toAbsolutePath().toString()).toList());
  }

  private static Reading<Answer> serve(ActionProcess.Call python, Value request, Services services)
      throws IOException {
    Value reply = request;
    Duration limit = services.login().isPresent() ? TRANSFER_LIMIT : PythonPlugins.LIMIT;
    while (true) {
      Map.Entry<String, Value> message =
          python
              .exchange(JsonWriter.write(withTypedKeys(reply)), limit)
              .flatMap(JsonReader::readObject)
              .orElseThrow(
                  () -> new IOException("its Python process ended, or did not answer in time"))
              .map()
              .entrySet()
              .iterator()
              .next();
      if (message.getValue() instanceof Value.Entries result) {
        return Reading.of(new Answer(verdict(result), result));
      }
      reply =
          switch (message.getKey()) {
            case "value" -> services.variable(message.getValue());
            case "names" -> services.names(message.getValue());
            default -> execute(((Value.Items) message.getValue()).list(), services);
          };
    }
  }

  /** JSON would turn the key of {@code 80: http} into a string. */
  private static Value withTypedKeys(Value value) {
    return switch (value) {
      case Value.Items items ->
          Value.list(items.list().stream().map(ActionPluginModule::withTypedKeys).toList());
      case Value.Entries entries ->
          Value.object(
              "__plumb_pairs__",
              entries.map().entrySet().stream()
                  .map(each ->
                      Value.list(
                          List.of(
                              PyValues.toValue(PyValues.key(entries, each.getKey())),
                              withTypedKeys(each.getValue()))))
                  .toList());
      default -> value;
    };
  }

  private static Value execute(List<Value> lineAndInput, Services services) throws IOException {
    ByteArrayOutputStream input = new ByteArrayOutputStream();
    Bytes.utf8(lineAndInput.getFirst().toString().replace("\\", "\\\\").replace("\n", "\\n") + "\n")
        .writeTo(input);
    input.writeBytes(Base64.getDecoder().decode(lineAndInput.getLast().toString()));
    if (!(services.run(Command.shell(RUN).withInput(Bytes.of(input.toByteArray())))
        instanceof Exec.Exited ended)) {
      throw new IOException("a command was killed, timed out or lost its connection");
    }
    return Value.list(
        List.of(Value.number(ended.status()), encoded(ended.stdout()), encoded(ended.stderr())));
  }

  private static Value encoded(Bytes bytes) {
    return Value.text(Base64.getEncoder().encodeToString(bytes.toArray()));
  }
}
