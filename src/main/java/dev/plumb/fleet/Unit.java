package dev.plumb.fleet;

import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.value.Secret;
import dev.plumb.value.Sha256;
import dev.plumb.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A part of a run that one worker does.
 *
 * @param run identifies the submission
 * @param number of the unit within the run
 * @param version the version of plumb that made it
 * @param expires when no worker may begin it any more
 * @param bundle the digest of the project's files
 * @param words the command with its options, without those below
 * @param playbooks their paths in the bundle
 * @param inventory the sources of the inventory: paths in the bundle, or names of hosts
 * @param firstPlay the first of its plays, counted over all playbooks
 * @param endPlay the play after its last one
 * @param hosts a pattern that limits the plays; empty for all hosts
 * @param answers what the user typed, as text of the prompt and answer, in order
 * @param submitter describes its machine and checkout
 */
public record Unit(
    String run,
    int number,
    String version,
    Instant expires,
    Sha256 bundle,
    List<String> words,
    List<String> playbooks,
    List<String> inventory,
    int firstPlay,
    int endPlay,
    String hosts,
    List<Answer> answers,
    Value.Entries submitter) {

  /** The number of the unit that describes a whole run. */
  static final int PLAN = -1;

  /** Nobody begins a unit later than that after it was sent. */
  private static final Duration VALIDITY = Duration.ofHours(12);

  /** What the user typed when plumb asked for something. */
  public record Answer(String prompt, Secret typed) {}

  public Unit {
    words = List.copyOf(words);
    playbooks = List.copyOf(playbooks);
    inventory = List.copyOf(inventory);
    answers = List.copyOf(answers);
  }

  /** Returns a part of the run that this unit describes. */
  Unit part(int newNumber, Segment plays, String pattern) {
    return new Unit(
        run,
        newNumber,
        version,
        InstantSource.system().instant().plus(VALIDITY),
        bundle,
        words,
        playbooks,
        inventory,
        plays.first(),
        plays.end(),
        pattern,
        answers,
        submitter);
  }

  String toJson() {
    Map<String, Value> fields = new LinkedHashMap<>();
    fields.put("run", Value.text(run));
    fields.put("number", Value.number(number));
    fields.put("version", Value.text(version));
    fields.put("expires", Value.text(expires.toString()));
    fields.put("bundle", Value.text(bundle.hex()));
    fields.put("words", Value.texts(words));
    fields.put("playbooks", Value.texts(playbooks));
    fields.put("inventory", Value.texts(inventory));
    fields.put("first_play", Value.number(firstPlay));
    fields.put("end_play", Value.number(endPlay));
    fields.put("hosts", Value.text(hosts));
    fields.put(
        "answers",
        Value.texts(
            answers.stream()
                .flatMap(answer -> Stream.of(answer.prompt(), answer.typed().reveal()))
                .toList()));
    fields.put("submitter", submitter);
    return JsonWriter.write(Value.map(fields));
  }

  /**
   * Reads what {@link #toJson} wrote.
   *
   * @throws IllegalArgumentException if it is something else
   */
  static Unit ofJson(String json) {
    Value.Entries fields =
        JsonReader.readObject(json)
            .orElseThrow(() -> new IllegalArgumentException("must be a JSON object"));
    if (!(fields.get("submitter").orElse(null) instanceof Value.Entries submitter)) {
      throw new IllegalArgumentException("must describe its submitter");
    }
    return new Unit(
        text(fields, "run"),
        Integer.parseInt(text(fields, "number")),
        text(fields, "version"),
        Instant.parse(text(fields, "expires")),
        new Sha256(text(fields, "bundle")),
        texts(fields, "words"),
        texts(fields, "playbooks"),
        texts(fields, "inventory"),
        Integer.parseInt(text(fields, "first_play")),
        Integer.parseInt(text(fields, "end_play")),
        text(fields, "hosts"),
        answers(texts(fields, "answers")),
        submitter);
  }

  private static List<Answer> answers(List<String> texts) {
    return IntStream.range(0, texts.size() / 2)
        .mapToObj(i -> new Answer(texts.get(2 * i), Secret.of(texts.get(2 * i + 1))))
        .toList();
  }

  private static Value field(Value.Entries fields, String name) {
    return fields
        .get(name)
        .orElseThrow(() -> new IllegalArgumentException("must have the field " + name));
  }

  private static String text(Value.Entries fields, String name) {
    return field(fields, name).toString();
  }

  private static List<String> texts(Value.Entries fields, String name) {
    if (field(fields, name) instanceof Value.Items items) {
      return items.list().stream().map(Value::toString).toList();
    }
    throw new IllegalArgumentException("must have a list " + name);
  }
}
