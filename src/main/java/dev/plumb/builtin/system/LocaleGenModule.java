package dev.plumb.builtin.system;

import dev.plumb.change.Plan;
import dev.plumb.change.Property;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates locales of Debian and its relatives, or removes them. */
public final class LocaleGenModule
    implements TaskModule<LocaleGenModule.Spec, LocaleGenModule.State>,
        ChangesFiles<LocaleGenModule.Spec>,
        ShowsLines<LocaleGenModule.Spec, LocaleGenModule.State> {

  private static final RemotePath FILE = RemotePath.of("/etc/locale.gen");
  private static final RemotePath SUPPORTED = RemotePath.of("/usr/share/i18n/SUPPORTED");

  private static final RemotePath OWN = RemotePath.of("/usr/local/share/i18n/SUPPORTED");

  record Spec(
      @Arg(doc = "The locales.", example = "[en_US.UTF-8, de_DE.UTF-8]") List<String> name,
      @Arg(doc = "Whether they exist.", example = "absent", defaultValue = "present")
          Presence state)
      implements StatesEffects {

    Spec {
      if (name.isEmpty()) {
        throw new IllegalArgumentException("must have a locale in \"name\"");
      }
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      name.forEach(locale -> effects.removesIf(state == Presence.ABSENT, "locale " + locale));
    }
  }

  /**
   * The locales of a host.
   *
   * @param listed the file /etc/locale.gen
   * @param supported those that can be generated, as lines for that file
   * @param generated the names of those that exist, in lower case and without dashes
   */
  record State(String listed, String supported, Set<String> generated) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "locale_gen", Spec.class, "Generates locales of Debian and Ubuntu, or removes them.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            spec.name().stream()
                .map(name -> ResourceUse.of(Resource.of("locale", name), spec.state())))
        .edits(FILE)
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<State> probe(Spec spec) {
    return Probe.combine(
        TextFile.probe(FILE).map(TextFile::text),
        TextFile.probe(SUPPORTED)
            .and(TextFile.probe(OWN), (packaged, own) -> packaged.text() + own.text()),
        Probe.output("locale", "-a")
            .map(out -> out.lines().map(LocaleGenModule::plain).collect(Collectors.toSet())),
        State::new);
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return List.of(ChangedPath.of(FILE));
  }

  @Override
  public Plan<State> plan(Spec spec, State now) {
    if (now.supported().isEmpty()) {
      return Plan.blocked(
          "Locales cannot be generated",
          "The host lacks " + SUPPORTED + ". Install the package locales.");
    }
    boolean present = spec.state() == Presence.PRESENT;
    Set<String> generated = new HashSet<>(now.generated());
    String listed = now.listed();
    for (String name : spec.name()) {
      Optional<String> line =
          now.supported()
              .lines()
              .map(String::strip)
              .filter(one -> one.startsWith(name + " "))
              .findFirst();
      if (line.isEmpty()) {
        return Plan.failed(
            "No such locale", "%s does not list the locale %s.".formatted(SUPPORTED, name));
      }
      listed = listed(listed, line.get(), present);
      if (present) {
        generated.add(plain(name));
      } else if (!name.equals("C.UTF-8")) { // libc itself has that one
        generated.remove(plain(name));
      }
    }
    Step generate = new Step.Run(Command.of("locale-gen").withTimeout(Duration.ofMinutes(10)));
    Optional<Content> old =
        now.listed().isEmpty() ? Optional.empty() : Optional.of(Content.utf8(now.listed()));
    Property<State> list =
        Property.of(
            "listed in " + FILE,
            state -> active(state.listed()),
            Step.Write.edited(FILE, old, Content.utf8(listed)),
            generate);
    Property<State> exist =
        new Property<>(
            "generated",
            state ->
                spec.name().stream()
                    .filter(name -> state.generated().contains(plain(name)))
                    .toList(),
            listed.equals(now.listed()) ? List.of(generate) : List.of());
    return Plan.converge(now, new State(listed, now.supported(), generated), list, exist);
  }

  private static List<String> active(String listed) {
    return listed
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .toList();
  }

  /** Returns the file with the line, or with the line as a comment. */
  private static String listed(String text, String line, boolean present) {
    boolean found = text.lines().map(String::strip).anyMatch(line::equals);
    if (found == present) {
      return text;
    }
    String from = present ? "#\\s*" : "\\s*";
    String to = present ? line : "# " + line;
    List<String> lines =
        text.lines()
            .map(one -> one.strip().matches(from + Pattern.quote(line)) ? to : one)
            .toList();
    return (lines.contains(to) ? lines.stream() : Stream.concat(lines.stream(), Stream.of(to)))
        .map(one -> one + "\n")
        .collect(Collectors.joining());
  }

  /** Returns a name as it is compared: {@code locale -a} prints en_US.utf8 for en_US.UTF-8. */
  private static String plain(String name) {
    return name.replace("-", "").toLowerCase(Locale.ROOT);
  }
}
