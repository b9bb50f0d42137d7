package dev.plumb.builtin.pkg;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.HostInputs;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Manages the signing keys that apt trusts. */
public final class AptKeyModule implements TaskModule<AptKeyModule.Spec, AptKeyModule.State> {

  record Spec(
      @Arg(
              doc =
                  "The fingerprint of the key or its last digits. With it, an existing key is not"
                      + " downloaded again.",
              example = "9FED2BCBDCD29CDF762678CBAED4B06F473041FA")
          Optional<String> id,
      @Arg(doc = "Where the host downloads the key.", example = "https://apt.example.com/key.asc")
          Optional<String> url,
      @Arg(
              doc = "The key itself, in ASCII armor.",
              example = "'-----BEGIN PGP PUBLIC KEY BLOCK-----'")
          Optional<String> data,
      @Arg(doc = "A file on the host with the key.", example = "/root/key.asc")
          Optional<RemotePath> file,
      @Arg(doc = "A key server that has the key.", example = "hkps://keyserver.ubuntu.com")
          Optional<String> keyserver,
      @Arg(
              doc = "The file that keeps the key. Default: a file in /etc/apt/trusted.gpg.d.",
              example = "/etc/apt/trusted.gpg.d/example.gpg")
          Optional<RemotePath> keyring,
      @Arg(doc = "Whether apt trusts the key.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(doc = "Whether to verify the certificate of the URL. Default: true.", example = "false")
          Optional<Boolean> validateCerts)
      implements StatesEffects {

    Spec {
      url = url.filter(text -> !text.isEmpty());
      data = data.filter(text -> !text.isEmpty());
      keyserver = keyserver.filter(text -> !text.isEmpty());
      id =
          id.filter(text -> !text.isEmpty())
              .map(text -> text.replace(" ", "").replaceFirst("^0x", "").toUpperCase(Locale.ROOT));
      if (id.filter(text -> !text.matches("[0-9A-F]{8,40}")).isPresent()) {
        throw new IllegalArgumentException("must have an \"id\" of 8 to 40 hexadecimal digits");
      }
      long sources = Stream.of(url, data, file, keyserver).filter(Optional::isPresent).count();
      if (state == Presence.PRESENT ? sources != 1 : id.isEmpty() && sources != 1) {
        throw new IllegalArgumentException(
            "must have exactly one of \"url\", \"data\", \"file\" and \"keyserver\"");
      }
      if (keyserver.isPresent() && id.isEmpty()) {
        throw new IllegalArgumentException("must have an \"id\" with \"keyserver\"");
      }
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "the apt key" + id.map(" "::concat).orElse(""));
    }
  }

  /**
   * Fingerprints of keys.
   *
   * @param trusted those in the keyring of the task, or else all that apt trusts
   * @param wanted those of the key that the task names
   * @param renewed those of them that are trusted, but have expired, unlike in the source
   */
  record State(Set<String> trusted, Set<String> wanted, Set<String> renewed) {
    State(Set<String> trusted, Set<String> wanted) {
      this(trusted, wanted, Set.of());
    }
  }

  private static final String VALID = "valid ";

  private static final ShellScript QUERY = ShellScript.of(AptKeyModule.class, "apt-key-query.sh");

  private static final ShellScript ADD = ShellScript.of(AptKeyModule.class, "apt-key-add.sh");

  private static final ShellScript REMOVE = ShellScript.of(AptKeyModule.class, "apt-key-remove.sh");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("apt_key", Spec.class, "Manages the signing keys that apt trusts.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .manages(
            Resource.of(
                "apt key",
                Stream.of(spec.id(), spec.url(), spec.file(), spec.data())
                    .flatMap(Optional::stream)
                    .map(Object::toString)
                    .findFirst()
                    .orElse("")),
            spec.state())
        .with(PathUse.Access.READS, spec.file().stream())
        .with(PathUse.Access.EDITS, spec.keyring().stream())
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Footprint footprint(Spec spec, State found) {
    Footprint all = HostInputs.withSources(footprint(spec), spec.url().stream());
    return spec.keyring().isPresent()
        ? all
        : all.storedIn(RemotePath.of("/etc/apt/trusted.gpg"))
            .storedIn(RemotePath.of("/etc/apt/trusted.gpg.d"));
  }

  @Override
  public Probe<State> probe(Spec spec) {
    boolean asks = spec.id().isEmpty();
    return Probe.of(
        command(
            spec,
            QUERY.text(),
            asks ? source(spec) : "",
            "",
            spec.id().filter(_ -> spec.state() == Presence.PRESENT).orElse(""),
            source(spec)),
        answer -> parse(spec, answer));
  }

  static Reading<State> parse(Spec spec, Exec.Exited answer) {
    if (!answer.succeeded()) {
      return Reading.unreadable("The keys of apt could not be read: " + answer.err().strip());
    }
    String[] parts = ("\n" + answer.out()).split("\n\n", 2);
    List<String> ofSource = parts[1].strip().lines().toList();
    Set<String> wanted = new TreeSet<>(ofSource);
    wanted.removeIf(line -> line.startsWith(VALID));
    spec.id().ifPresent(wanted::add);
    Set<String> trusted = new TreeSet<>(parts[0].strip().lines().toList());
    Set<String> renewed = new TreeSet<>(trusted);
    renewed.removeIf(
        key -> !ofSource.contains(VALID + key) || wanted.stream().noneMatch(key::endsWith));
    return Reading.of(new State(trusted, wanted, renewed));
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    boolean present = state.wanted().stream().allMatch(key -> isTrusted(state, key));
    String key = state.wanted().iterator().next();
    if (spec.state() == Presence.PRESENT && !state.renewed().isEmpty()) {
      String expired = state.renewed().iterator().next();
      return Plan.of(
          List.of(
              Change.of(
                  "key " + key,
                  "expired",
                  "renewed",
                  new Step.Run(
                      command(
                          spec,
                          ADD.text(),
                          source(spec),
                          expired,
                          spec.keyring().isEmpty() ? "everywhere" : "")))),
          new State(state.trusted(), state.wanted()));
    }
    if (spec.state() == Presence.PRESENT) {
      Set<String> after = new TreeSet<>(state.trusted());
      after.addAll(state.wanted());
      return present
          ? Plan.inSync()
          : Plan.of(
              List.of(
                  Change.of(
                      "key " + key,
                      "absent",
                      "present",
                      new Step.Run(command(spec, ADD.text(), source(spec), key)))),
              new State(after, state.wanted()));
    }
    Step[] found =
        state.trusted().stream()
            .filter(trusted -> state.wanted().stream().anyMatch(trusted::endsWith))
            .map(trusted ->
                new Step.Run(
                    Command.shell(
                        REMOVE.text(), trusted, spec.keyring().map(RemotePath::value).orElse(""))))
            .toArray(Step[]::new);
    if (found.length == 0) {
      return Plan.inSync();
    }
    Set<String> after = new TreeSet<>(state.trusted());
    after.removeIf(trusted -> state.wanted().stream().anyMatch(trusted::endsWith));
    return Plan.of(
        List.of(Change.of("key " + key, "present", "absent", found)),
        new State(after, state.wanted()));
  }

  private static boolean isTrusted(State state, String key) {
    return state.trusted().stream().anyMatch(trusted -> trusted.endsWith(key));
  }

  private static String source(Spec spec) {
    return spec.url().isPresent()
        ? "url"
        : spec.file().isPresent() ? "file" : spec.keyserver().isPresent() ? "keyserver" : "data";
  }

  private static Command command(
      Spec spec, String script, String source, String key, String... more) {
    String name =
        spec.url().or(() -> spec.file().map(RemotePath::value)).or(spec::keyserver).orElse("");
    String file =
        spec.keyring()
            .map(RemotePath::value)
            .orElse(key.isEmpty() ? "" : "/etc/apt/trusted.gpg.d/" + key + ".gpg");
    return Command.shell(
            script,
            Stream.concat(Stream.of(source, name, file, key), Stream.of(more))
                .toArray(String[]::new))
        .withInput(Bytes.utf8(spec.data().orElse("")))
        .withEnvironment(spec.validateCerts().orElse(true) ? Map.of() : Map.of("INSECURE", "yes"))
        .withTimeout(Duration.ofMinutes(2));
  }

  @Override
  public Map<String, Value> result(Spec spec, State state, List<Exec> ran) {
    return result(spec, state, state, ran);
  }

  @Override
  public Map<String, Value> result(Spec spec, State before, State after, List<Exec> ran) {
    String key = after.wanted().stream().findFirst().orElse("");
    return Value.object(
            "id",
            key,
            "key_id",
            key,
            "fp",
            last(16, key),
            "short_id",
            last(8, key),
            "before",
            before.trusted().stream().map(each -> last(16, each)).toList(),
            "after",
            after.trusted().stream().map(each -> last(16, each)).toList())
        .map();
  }

  private static String last(int digits, String fingerprint) {
    return fingerprint.substring(Math.max(0, fingerprint.length() - digits));
  }
}
