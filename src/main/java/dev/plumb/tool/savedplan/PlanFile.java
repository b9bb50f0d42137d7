package dev.plumb.tool.savedplan;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.TextDecoder;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.PrivateFiles;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.RefusedException;
import dev.plumb.report.RecordedEvents;
import dev.plumb.value.Bytes;
import dev.plumb.value.Sha256;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A saved plan: a line with its digests, the events of the check as in the JSONL report, and a line
 * with its signature.
 *
 * @param id the run that made it
 * @param version the version of plumb that made it
 * @param arguments the words of the command line that lead to the same run
 * @param digests by what they are of
 * @param declarations the digests of the arguments of tasks, by the same names; 0.1.0 wrote none
 * @param values see {@link PlanValues}; versions up to 0.5.0 wrote none
 * @param assuming the digests and declarations of a check that makes assumptions, if it can differ
 * @param events the lines of the JSONL report
 */
record PlanFile(
    String id,
    String version,
    List<String> arguments,
    Map<String, String> digests,
    Map<String, String> declarations,
    Optional<Value.Entries> values,
    Optional<Value.Entries> assuming,
    List<String> events) {

  static final String OTHER_VERSION = "Plan of another version";

  private static final int FORMAT = 1;
  private static final int MAX_BYTES = 100 << 20;

  /** Writes the plan for its owner only, and returns the digest of the file. */
  String write(Path file, PlanKey key) {
    Value header =
        Value.object(
            "plumb_plan", FORMAT,
            "id", id,
            "plumb", version,
            "arguments", arguments,
            "digests", digests,
            "declarations", declarations,
            "values", values,
            "assuming", assuming);
    // Each copy of a large plan costs time and memory.
    StringJoiner lines = new StringJoiner("\n", "", "\n").add(JsonWriter.write(header));
    events.forEach(lines::add);
    String content = lines.toString();
    byte[] signed = (content + signature(content, key) + "\n").getBytes(StandardCharsets.UTF_8);
    if (signed.length > MAX_BYTES) {
      throw new BadInputException(
          "File too large",
          "The plan has more than %d MiB. Plan fewer hosts at once, with --limit."
              .formatted(MAX_BYTES >> 20));
    }
    PrivateFiles.write(file, signed);
    return Sha256.of(signed).hex();
  }

  private static String signature(String content, PlanKey key) {
    return "{\"hmac_sha256\":\"" + key.digest(content) + "\"}";
  }

  /** Reads a plan to show it, and verifies it if the key is here; otherwise warns. */
  static PlanFile read(Path file, ProcessEnvironment environment) {
    Optional<PlanKey> key = PlanKey.find(environment);
    PlanFile plan = parse(file, key, Optional.empty()).warnIfNewer(file, environment);
    if (key.isEmpty()) {
      environment.printProblems(
          List.of(
              Diagnostic.warning(
                  "Plan not verified",
                  Place.NONE,
                  "The key that signed the plan is missing here, so anybody could have altered"
                      + " it.")));
    }
    return plan;
  }

  /**
   * Reads a plan to apply it.
   *
   * @param approved the digest that the file must have
   * @throws RefusedException if the file is not as this version of plumb wrote it
   */
  static PlanFile readVerified(
      Path file, Optional<String> approved, ProcessEnvironment environment) {
    PlanKey key =
        PlanKey.find(environment)
            .orElseThrow(() ->
                new RefusedException(
                    ExitStatus.REFUSED,
                    "Plan cannot be verified",
                    "The plan was signed with a key that is missing here. Copy %s from the control machine that made the plan, or set %s on both."
                        .formatted(PlanKey.FILE, PlanKey.VARIABLE)));
    PlanFile plan = parse(file, Optional.of(key), approved);
    String version = ProcessEnvironment.version();
    if (major(plan.version) > major(version)) {
      throw new RefusedException(
          ExitStatus.REFUSED,
          OTHER_VERSION,
          "plumb %s made the plan, but this is plumb %s. Upgrade plumb, or make a new plan."
              .formatted(plan.version, version));
    }
    return plan;
  }

  boolean isOfThisVersion() {
    return version.equals(ProcessEnvironment.version());
  }

  /** A newer plumb can add options, digests and results within the same format. */
  PlanFile warnIfNewer(Path file, ProcessEnvironment environment) {
    if (Arrays.compare(numbers(version), numbers(ProcessEnvironment.version())) > 0) {
      environment.printProblems(
          List.of(
              Diagnostic.warning(
                  OTHER_VERSION,
                  Place.NONE,
                  "plumb %s made %s, but this is plumb %s, which may not read all of it. If the plan is refused or incomplete, upgrade plumb."
                      .formatted(version, file, ProcessEnvironment.version()))));
    }
    return this;
  }

  private static int[] numbers(String version) {
    return Pattern.compile("\\d{1,9}")
        .matcher(version)
        .results()
        .limit(3)
        .mapToInt(number -> Integer.parseInt(number.group()))
        .toArray();
  }

  private static int major(String version) {
    return version.matches("\\d{1,9}\\..*")
        ? Integer.parseInt(version.replaceFirst("\\..*", ""))
        : 0;
  }

  private static PlanFile parse(Path file, Optional<PlanKey> key, Optional<String> approved) {
    String text;
    try {
      text = TextDecoder.decode(InputFile.bytes(file, MAX_BYTES));
    } catch (IOException _) {
      throw new BadInputException(
          "Plan not readable", "The plan %s is missing or not readable.".formatted(file));
    }
    String digest = approved.isPresent() ? Bytes.utf8(text).sha256().hex() : "";
    if (approved.isPresent() && !approved.get().equals(digest)) {
      throw new RefusedException(
          ExitStatus.REFUSED,
          "Plan not approved",
          "The digest of %s is\n    %s\nbut the approved digest is\n    %s"
              .formatted(file, digest, approved.get()));
    }
    // Before the signature, which another format may compute differently.
    text.lines()
        .findFirst()
        .flatMap(JsonReader::readObject)
        .ifPresent(first -> requireFormat(file, first));
    int signature = text.lastIndexOf("\n{") + 1;
    String content = text.substring(0, signature);
    List<String> lines = content.lines().toList();
    Optional<Value.Entries> header =
        lines.stream().findFirst().flatMap(JsonReader::readObject).filter(PlanFile::isHeader);
    if (header.isEmpty()
        || !text.substring(signature).matches("\\{\"hmac_sha256\":\"\\w{64}\"}\\s*")
        || (key.isPresent()
            && !text.substring(signature).equals(signature(content, key.get()) + "\n"))) {
      throw new RefusedException(
          ExitStatus.REFUSED,
          "Plan altered",
          "The file %s is not a plan, was altered, or was signed with another key. Make a new plan."
              .formatted(file));
    }
    return new PlanFile(
        field(header.get(), "id").toString(),
        field(header.get(), "plumb").toString(),
        ((Value.Items) field(header.get(), "arguments"))
            .list().stream().map(Value::toString).toList(),
        strings(header.get(), "digests"),
        strings(header.get(), "declarations"),
        entries(header.get(), "values"),
        entries(header.get(), "assuming"),
        lines.subList(1, lines.size()));
  }

  /** Returns the plan as its check with assumptions has found it, if there was one. */
  Optional<PlanFile> withAssumptions() {
    return assuming.map(found ->
        new PlanFile(
            id,
            version,
            arguments,
            strings(found, "digests"),
            strings(found, "declarations"),
            values,
            Optional.empty(),
            events));
  }

  List<TaskResult> results() {
    return RecordedEvents.read(events).stream()
        .flatMap(event ->
            event instanceof Event.TaskEnded ended ? Stream.of(ended.result()) : Stream.empty())
        .toList();
  }

  /** Returns the names of the results that are unknown. */
  List<String> unknown() {
    return digests.entrySet().stream()
        .filter(entry -> entry.getValue().startsWith(Status.UNKNOWN + " "))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static Optional<Value.Entries> entries(Value.Entries header, String field) {
    return header.get(field).filter(Value.Entries.class::isInstance).map(Value.Entries.class::cast);
  }

  private static Map<String, String> strings(Value.Entries header, String field) {
    Map<String, String> strings = new TreeMap<>();
    if (header.map().get(field) instanceof Value.Entries entries) {
      entries.map().forEach((name, value) -> strings.put(name, value.toString()));
    }
    return strings;
  }

  private static void requireFormat(Path file, Value.Entries header) {
    String format = header.get("plumb_plan").map(Value::toString).orElse(String.valueOf(FORMAT));
    if (!format.equals(String.valueOf(FORMAT))) {
      throw new RefusedException(
          ExitStatus.REFUSED,
          OTHER_VERSION,
          "The plan %s has the format %s, but this plumb reads the format %d. Upgrade plumb, or make a new plan."
              .formatted(file, format, FORMAT));
    }
  }

  private static boolean isHeader(Value.Entries fields) {
    return fields.get("plumb_plan").isPresent()
        && fields.get("id").isPresent()
        && fields.get("plumb").isPresent()
        && fields.get("arguments").filter(Value.Items.class::isInstance).isPresent()
        && fields.get("digests").filter(Value.Entries.class::isInstance).isPresent();
  }

  private static Value field(Value.Entries header, String name) {
    return header.get(name).orElseThrow();
  }
}
