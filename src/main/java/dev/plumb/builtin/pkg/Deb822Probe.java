package dev.plumb.builtin.pkg;

import dev.plumb.builtin.pkg.Deb822RepositoryModule.KeyAtSource;
import dev.plumb.builtin.pkg.Deb822RepositoryModule.Layout;
import dev.plumb.builtin.pkg.Deb822RepositoryModule.Spec;
import dev.plumb.builtin.pkg.Deb822RepositoryModule.State;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.TextFile;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Presence;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds a repository among the files that plumb or Ansible may have written for it. */
final class Deb822Probe {

  private static final ShellScript KEY_QUERY =
      ShellScript.of(Deb822Probe.class, "deb822-repository-key-query.sh");

  /** What a host has under one of the possible names. */
  private record Found(
      Deb822Files files, String sources, String key, boolean hasArmored, boolean hasBinary) {

    String name() {
      return Deb822Files.field(sources, "X-Repolib-Name");
    }
  }

  private Deb822Probe() {}

  static Probe<State> of(Spec spec) {
    List<Deb822Files> names = Deb822Files.all(spec.name());
    Stream<String> keyrings =
        names.stream()
            .flatMap(files -> Stream.of(files.keyring(false).value(), files.keyring(true).value()));
    return Probe.combine(
        Probe.all(names.stream().map(files -> probe(spec, files)).toList()),
        spec.downloadsKey() && spec.state() == Presence.PRESENT
            ? Probe.output(
                KEY_QUERY.command(
                    Stream.concat(spec.signedBy().stream(), keyrings).toArray(String[]::new)))
            : Probe.constant(""),
        spec.state() == Presence.PRESENT
            ? AptSources.readable()
            : Probe.constant(Map.<RemotePath, String>of()),
        (found, downloads, files) -> state(spec, found, downloads, files));
  }

  private static Probe<Found> probe(Spec spec, Deb822Files files) {
    return Probe.combine(
        TextFile.probe(files.sources()).map(TextFile::text),
        spec.hasKeyText()
            ? TextFile.probe(files.keyring(true)).map(TextFile::text)
            : Probe.constant(""),
        FileEntry.exists(files.keyring(true)),
        FileEntry.exists(files.keyring(false)),
        (sources, key, hasArmored, hasBinary) ->
            new Found(files, sources, key, hasArmored, hasBinary));
  }

  private static State state(
      Spec spec, List<Found> all, String downloads, Map<RemotePath, String> files) {
    List<Found> named =
        all.stream().filter(each -> each.name().equals(spec.name().strip())).toList();
    Found own = named.isEmpty() ? unnamed(spec, all) : named.getFirst();
    String signedBy = Deb822Files.field(own.sources(), "Signed-By");
    // Another task may provide a key that this one names by its path.
    boolean managesKey =
        spec.downloadsKey()
            || (spec.state() == Presence.ABSENT
                && AnsibleRule.REPOSITORY_FILE_NAMES.appliesTo(spec.language()));
    boolean isArmored =
        spec.hasKeyText()
            || (managesKey
                && own.hasArmored()
                && signedBy.equals(own.files().keyring(true).value()));
    Map<RemotePath, String> duplicates = new TreeMap<>();
    named.stream().skip(1).forEach(each -> duplicates.put(each.files().sources(), each.sources()));
    Layout layout =
        new Layout(
            own.files().sources(),
            own.files().keyring(isArmored),
            spec.hasKeyText() && own.sources().contains("-----BEGIN PGP"),
            duplicates);
    Map<RemotePath, String> others = new TreeMap<>(files);
    others.keySet().removeAll(duplicates.keySet());
    return new State(
        own.sources(),
        own.key(),
        isArmored ? own.hasArmored() : own.hasBinary(),
        KeyAtSource.parse(downloads, layout.keyring()),
        Optional.of(layout).filter(found -> !found.equals(Layout.of(spec, spec.files()))),
        AptKeyConflicts.of(layout.sources(), spec.text(layout), others));
  }

  /**
   * Chooses the files if none has exactly the task's name in it. Ansible gives "php8.1" and "php81"
   * the same file, but one repository must not replace the other.
   */
  private static Found unnamed(Spec spec, List<Found> all) {
    Deb822Files ofPlumb = Deb822Files.ofPlumb(spec.name());
    Predicate<Found> isPlumbs = each -> each.files().equals(ofPlumb);
    Predicate<Found> exists = each -> !each.sources().isEmpty();
    Predicate<Found> isUsual = each -> each.files().equals(spec.files());
    Predicate<Found> isFree =
        each -> each.name().isEmpty() || Deb822Files.ofPlumb(each.name()).equals(ofPlumb);
    return Stream.of(isPlumbs.and(exists), isUsual.and(isFree), isPlumbs)
        .flatMap(rule -> all.stream().filter(rule))
        .findFirst()
        .orElseThrow();
  }
}
