package dev.plumb.yaml;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.MappingKeyType;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.parser.ParserImpl;

/** Composes a value from the parser's events. For one use by one thread. */
final class Composer {

  private static final int MAX_DEPTH = 100;

  /** Counted with every alias expanded: the number of values that a reader would visit. */
  private static final long MAX_VALUES = 1_000_000;

  private static final String MERGE = "<<";

  private final SourceText source;
  private final ParserImpl parser;
  private final Diagnostics problems;
  private final Decryption decryption;
  private final boolean typed;
  private final ScalarResolver scalars;
  private final Map<String, Anchored> anchors = new HashMap<>();
  private final Set<String> unfinishedAnchors = new HashSet<>();
  private long values;
  private int depth;

  /** The key before the next value. */
  private @Nullable ScalarEvent lastKey;

  private record Anchored(Value value, long values) {}

  /** The file exceeds a limit; reading stops. */
  static final class LimitExceededException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient Diagnostic diagnostic;

    LimitExceededException(Diagnostic diagnostic) {
      super(diagnostic.summary(), null, false, false);
      this.diagnostic = diagnostic;
    }

    Diagnostic diagnostic() {
      return diagnostic;
    }
  }

  /**
   * @param typed whether a person wrote the text
   */
  Composer(
      SourceText source,
      ParserImpl parser,
      Diagnostics problems,
      Decryption decryption,
      boolean typed) {
    this.decryption = decryption;
    this.typed = typed;
    this.source = source;
    this.parser = parser;
    this.problems = problems;
    this.scalars = new ScalarResolver(problems, decryption, source.name().endsWith(".json"));
  }

  /** Composes the next value. */
  Value composeValue() {
    Event event = parser.getEvent();
    if (event instanceof AliasEvent alias) {
      return resolveAlias(alias);
    }
    NodeEvent node = (NodeEvent) event;
    String anchor = node.getAnchor();
    if (anchor != null) {
      unfinishedAnchors.add(anchor);
    }
    long before = values;
    count(1, node);
    if (++depth > MAX_DEPTH) {
      throw new LimitExceededException(
          error("Nested too deeply", node, "Values are nested more than " + MAX_DEPTH + " deep."));
    }
    Value value =
        switch (node) {
          case ScalarEvent scalar -> scalar(scalar);
          case SequenceStartEvent start -> unsafeIfTagged(start.getTag(), items(start));
          case MappingStartEvent start -> unsafeIfTagged(start.getTag(), entries(start));
          default ->
              throw new IllegalStateException("No such event. This is a bug in plumb: " + node);
        };
    depth--;
    if (anchor != null) {
      unfinishedAnchors.remove(anchor);
      anchors.put(anchor, new Anchored(value, values - before));
    }
    return value;
  }

  private Value scalar(ScalarEvent scalar) {
    Place place = place(scalar);
    if (!typed || scalar.getTag() != null) {
      return scalars.resolve(scalar, scalar.getValue(), place);
    }
    boolean afterKey =
        lastKey != null && lastKey.getEndMark().getLine() == scalar.getStartMark().getLine();
    if (lastKey == null || !lastKey.getValue().equals(Decryption.JSON_KEY)) {
      TypingMistakes.checkCiphertext(scalar.getValue(), place, problems);
    }
    return scalars.resolve(scalar, checkedText(scalar, afterKey), place);
  }

  /** Ansible takes unusual spaces as they are. */
  private String checkedText(ScalarEvent scalar, boolean afterKey) {
    return typed && !isAnsible()
        ? TypingMistakes.checkSpaces(scalar, afterKey, place(scalar), problems)
        : scalar.getValue();
  }

  private boolean isAnsible() {
    return source.language() == Language.JINJA2;
  }

  private Value resolveAlias(AliasEvent alias) {
    String name = alias.getAnchor();
    Anchored anchored = anchors.get(name);
    if (anchored != null && !unfinishedAnchors.contains(name)) {
      count(anchored.values(), alias);
      return anchored.value();
    }
    problems.add(
        unfinishedAnchors.contains(name)
            ? error(
                "Alias within itself",
                alias,
                "\"*" + name + "\" refers to the value that contains it, \"&" + name + "\".")
            : error(
                "Unknown alias",
                alias,
                "\"*%s\" refers to an anchor \"&%s\", which is not defined above it. Quote it if it is text:\n    \"*%s\""
                    .formatted(name, name, name)));
    return new Value.Null(place(alias));
  }

  private Value.Items items(SequenceStartEvent start) {
    checkTag(start.getTag(), ScalarResolver.TAG + "seq", start);
    lastKey = null;
    List<Value> list = new ArrayList<>();
    while (!parser.checkEvent(Event.ID.SequenceEnd)) {
      list.add(composeValue());
    }
    parser.getEvent();
    return new Value.Items(list, place(start));
  }

  private Value entries(MappingStartEvent start) {
    checkTag(start.getTag(), ScalarResolver.TAG + "map", start);
    Map<String, Value> own = new LinkedHashMap<>();
    Map<String, Place> places = new HashMap<>();
    List<Value> merged = new ArrayList<>();
    while (!parser.checkEvent(Event.ID.MappingEnd)) {
      Event at = parser.peekEvent();
      Key read = key();
      Value value = composeValue();
      if (read == null) {
        continue;
      }
      String key = read.name();
      if (key.equals(MERGE) && at instanceof ScalarEvent scalar && scalar.isPlain()) {
        merged.add(value);
      } else if (own.containsKey(key)) {
        Place first = places.getOrDefault(key, Place.NONE);
        Diagnostic duplicate =
            error(
                "Duplicate key",
                at,
                "The key \"%s\" is already in this mapping, at %d:%d. Remove one of them."
                    .formatted(key, first.line(), first.column()));
        // In Ansible, the last one counts.
        problems.add(isAnsible() ? duplicate.asWarning() : duplicate);
        if (isAnsible()) {
          own.put(key, value);
        }
      } else {
        own.put(key, value);
        read.put(places, place(at));
      }
    }
    parser.getEvent();
    lastKey = null;
    Optional<Value> secret =
        typed ? decryption.decryptJson(own, place(start), problems) : Optional.empty();
    if (secret.isPresent()) {
      return secret.get();
    }
    return merged.isEmpty()
        ? new Value.Entries(own, places, false, place(start))
        : merge(merged, own, places, place(start));
  }

  /** Own keys override merged ones; earlier merged mappings override later ones. */
  private Value.Entries merge(
      List<Value> merged, Map<String, Value> own, Map<String, Place> places, Place place) {
    Map<String, Value> all = new LinkedHashMap<>();
    List<Value> flat = new ArrayList<>();
    for (Value value : merged) {
      if (value instanceof Value.Items items) {
        flat.addAll(items.list());
      } else {
        flat.add(value);
      }
    }
    for (Value value : flat) {
      if (value instanceof Value.Entries entries) {
        entries.map().forEach(all::putIfAbsent);
        entries.keyPlaces().forEach(places::putIfAbsent);
      } else {
        problems.addError(
            "Invalid merge",
            value.place(),
            "\"<<\" must be a mapping or a list of mappings, but was " + value.kind() + ".");
      }
    }
    all.putAll(own);
    return new Value.Entries(all, places, false, place);
  }

  private record Key(String name, MappingKeyType type, boolean isTemplate) {
    Key(String name, MappingKeyType type) {
      this(name, type, false);
    }

    void put(Map<String, Place> places, Place place) {
      if (isTemplate) {
        MappingKeyType.putTemplate(places, name, place);
      } else {
        type.put(places, name, place);
      }
    }
  }

  /** Returns the next key, or null after reporting a problem. */
  private @Nullable Key key() {
    Event event = parser.peekEvent();
    if (event instanceof ScalarEvent scalar) {
      parser.getEvent();
      count(1, scalar);
      scalars.checkKeyTag(scalar, place(scalar));
      if (scalar.getAnchor() != null) {
        anchors.put(
            scalar.getAnchor(),
            new Anchored(scalars.resolve(scalar, scalar.getValue(), place(scalar)), 1));
      }
      lastKey = scalar;
      return key(scalar, checkedText(scalar, false));
    }
    Value value = composeValue();
    if (value instanceof Value.Text || value instanceof Value.Num || value instanceof Value.Bool) {
      return new Key(value.toString(), MappingKeyType.of(value));
    }
    boolean jinja = event instanceof MappingStartEvent start && start.isFlow();
    problems.add(
        error(
            "Invalid key",
            event,
            jinja && isAnsible()
                ? "A value that begins with \"{{\" must be in quotes."
                : jinja
                    ? "A key must be text, but this is a mapping. For a template, write \"${name}\""
                        + ProblemKind.JINJA_BRACES
                    : "A key must be text, but this is " + value.kind() + "."));
    return null;
  }

  private Key key(ScalarEvent scalar, String written) {
    if (!isAnsible()
        || (scalar.getTag() != null && !scalar.getTag().startsWith(ScalarResolver.TAG))) {
      // A key stays as it is written, but Jinja2 can read these variables too.
      boolean integer =
          scalar.isPlain()
              && scalar.getTag() == null
              && !written.isEmpty()
              && written.charAt(0) <= '9'
              && written.matches("0|-?[1-9]\\d{0,17}");
      return new Key(written, integer ? MappingKeyType.INTEGER : MappingKeyType.STRING);
    }
    Value value = scalars.resolve(scalar, written, place(scalar));
    return new Key(
        value instanceof Value.Num ? value.toString() : written,
        MappingKeyType.of(value),
        value instanceof Value.Text text && text.template());
  }

  private boolean isUnsafe(@Nullable String tag) {
    return isAnsible() && "!unsafe".equals(tag);
  }

  private Value unsafeIfTagged(@Nullable String tag, Value value) {
    return isUnsafe(tag) ? value.mapTexts(text -> text) : value;
  }

  private void checkTag(@Nullable String tag, String usual, NodeEvent node) {
    if (tag != null && !tag.equals("!") && !tag.equals(usual) && !isUnsafe(tag)) {
      problems.add(ScalarResolver.unknownTag(tag, place(node)));
    }
  }

  private void count(long more, Event at) {
    values += more;
    if (values > MAX_VALUES) {
      throw new LimitExceededException(
          error(
              "Too many values",
              at,
              "With all aliases expanded, this file contains more than 1,000,000 values. Use fewer"
                  + " aliases or several files."));
    }
  }

  private Diagnostic error(String summary, Event at, String detail) {
    return Diagnostic.error(summary, place(at), detail);
  }

  Place place(Event event) {
    Mark start = event.getStartMark();
    Mark end = event.getEndMark();
    if (event instanceof ScalarEvent scalar && (scalar.isLiteral() || scalar.isFolded())) {
      return blockPlace(start);
    }
    int length = 0;
    if (event instanceof ScalarEvent || event instanceof AliasEvent) {
      length =
          end.getLine() == start.getLine()
              ? end.getColumn() - start.getColumn()
              : lineLength(start.getLine()) - start.getColumn();
    }
    return new Place(source, start.getLine() + 1, start.getColumn() + 1, Math.max(0, length));
  }

  private Place blockPlace(Mark header) {
    List<String> lines = source.lines();
    int line = header.getLine() + 1;
    // The first line may be blank and then does not show the indentation of the block.
    for (int i = line; i < lines.size(); i++) {
      String text = lines.get(i);
      if (!text.isBlank()) {
        int indent = text.length() - text.stripLeading().length();
        boolean first = i == line;
        return new Place(source, line + 1, indent + 1, first ? text.strip().length() : 0);
      }
    }
    return new Place(source, header.getLine() + 1, header.getColumn() + 1, 1);
  }

  private int lineLength(int line) {
    return line < source.lines().size() ? source.lines().get(line).stripTrailing().length() : 0;
  }
}
