package dev.plumb.engine.predict;

import dev.plumb.module.Footprint;
import dev.plumb.module.Resource;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.module.internal.PendingDirectories;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Answers one task's questions about earlier tasks, and records the tasks that it relies on. */
public final class Assumptions implements Housekeeping.Earlier, PendingDirectories {

  private final PendingChanges pending;
  private final Footprint footprint;
  private final boolean onlyCertain;
  private final Set<Dependency> dependencies = new LinkedHashSet<>();
  private boolean usesTexts;

  private Assumptions(PendingChanges pending, Footprint footprint, boolean onlyCertain) {
    this.pending = pending;
    this.footprint = footprint;
    this.onlyCertain = onlyCertain;
  }

  /** Returns assumptions that the footprints of earlier tasks guarantee. */
  public static Assumptions certain(PendingChanges pending, Footprint footprint) {
    return new Assumptions(pending, footprint, true);
  }

  /** Returns the assumption that earlier tasks provide everything: a command can. */
  public static Assumptions possible(PendingChanges pending, Footprint footprint) {
    return new Assumptions(pending, footprint, false);
  }

  @Override
  public boolean provideDirectory(RemotePath path) {
    return makeDirectoryOf(path) || mayProvide(pending.possibleProvider(path));
  }

  @Override
  public boolean provide(RemotePath path) {
    return reliesOn(pending.provider(path, false)) || mayProvide(pending.possibleProvider(path));
  }

  @Override
  public boolean provide(Resource resource) {
    return reliesOn(pending.provider(resource)) || mayProvide(pending.possibleProvider(resource));
  }

  @Override
  public boolean mayProvideAnything() {
    return mayProvide(pending.possibleProvider(footprint));
  }

  @Override
  public boolean makeDirectoryOf(RemotePath path) {
    return reliesOn(pending.provider(path, true));
  }

  @Override
  public Optional<Bytes> text(RemotePath file) {
    // The permissions that the earlier task gives to the file are not known.
    boolean setsPermissions =
        footprint.paths().stream()
            .anyMatch(use -> use.path().equals(file) && !use.permissions().isEmpty());
    Optional<Bytes> text = pending.loadText(file).filter(_ -> !onlyCertain || !setsPermissions);
    if (text.isPresent()) {
      usesTexts = true;
      pending.provider(file, false).ifPresent(dependencies::add);
    }
    return text;
  }

  @Override
  public Optional<SortedMap<String, Bytes>> textsIn(
      RemotePath directory, Map<String, Bytes> found) {
    return pending.textsIn(directory, found);
  }

  @Override
  public boolean wouldDo(Housekeeping work) {
    return pending.housekeeping().contains(work);
  }

  @Override
  public boolean wouldNeed(Housekeeping work, RemotePath path) {
    return pending.findSince(work, path).isPresent();
  }

  /** Returns the changes behind the positive answers, as far as a task is known for them. */
  public List<Dependency> dependencies() {
    return List.copyOf(dependencies);
  }

  /** Returns whether an answer was the text of a file. */
  public boolean usesTexts() {
    return usesTexts;
  }

  private boolean reliesOn(Optional<Dependency> provider) {
    provider.ifPresent(dependencies::add);
    return provider.isPresent();
  }

  private boolean mayProvide(Optional<Dependency> provider) {
    if (!onlyCertain) {
      provider.ifPresent(dependencies::add);
    }
    return !onlyCertain;
  }
}
