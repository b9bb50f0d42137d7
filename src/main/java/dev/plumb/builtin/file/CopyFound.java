package dev.plumb.builtin.file;

import dev.plumb.host.files.Destination;
import dev.plumb.host.files.DigestAlgorithm;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.TargetFile;
import dev.plumb.state.Probe;
import dev.plumb.value.FileSource;
import dev.plumb.value.FoundFile;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What module {@code copy} finds.
 *
 * @param at what is at the destination
 * @param isFolder whether the destination is a directory, or a link to one
 * @param inside what is below it under the source's name, should it be a directory
 * @param source what is at the source, when that is on the host
 * @param below what is at the path of each entry of a directory in src
 * @param digests of the file, by their keys in the result
 * @param difference the first one between a directory on the host and its copy
 * @param parents the directories above the destination, if the task makes them
 */
record CopyFound(
    TargetFile at,
    boolean isFolder,
    Optional<TargetFile> inside,
    Optional<TargetFile> source,
    List<TargetFile> below,
    Map<String, Value> digests,
    Optional<String> difference,
    ParentDirectories parents)
    implements FoundFile {

  @Override
  public Optional<Object> fileIdentity() {
    return at.entry().identity();
  }

  CopyFound(
      TargetFile at, boolean isFolder, Optional<TargetFile> inside, Optional<TargetFile> source) {
    this(
        at,
        isFolder,
        inside,
        source,
        List.of(),
        Map.of(),
        Optional.empty(),
        ParentDirectories.NONE);
  }

  CopyFound with(List<TargetFile> copied) {
    return new CopyFound(at, isFolder, inside, source, copied, digests, difference, parents);
  }

  private CopyFound withParents(ParentDirectories above) {
    return new CopyFound(at, isFolder, inside, source, below, digests, difference, above);
  }

  /**
   * @param forResult whether to take the checksum, which only the result needs
   */
  static Probe<CopyFound> probe(CopySpec spec, boolean forResult) {
    Probe<CopyFound> files = probeFiles(spec, forResult);
    // The copy of a directory goes into the destination.
    boolean isAbove = spec.dest().folder() || spec.src().orElse(null) instanceof FileSource.Folder;
    return !spec.parents()
        ? files
        : files.and(
            ParentDirectories.probe(new Destination(spec.dest().path(), isAbove), spec.parents()),
            CopyFound::withParents);
  }

  private static Probe<CopyFound> probeFiles(CopySpec spec, boolean forResult) {
    Probe<Optional<TargetFile>> none = Probe.constant(Optional.empty());
    RemotePath dest = spec.dest().path();
    long size =
        spec.src().orElse(null) instanceof FileSource.Upload file ? file.content().size() : 0;
    Probe<CopyFound> one =
        Probe.combine(
            TargetFile.probe(dest, spec.follow(), size),
            FileEntry.probeFollowingLinks(dest.value())
                .map(entry -> entry instanceof FileEntry.Directory),
            spec.src()
                .map(src ->
                    TargetFile.probe(dest.child(src.name()), spec.follow(), size).map(Optional::of))
                .orElse(none),
            spec.src()
                .flatMap(src ->
                    src instanceof FileSource.OnHost(var path, boolean _)
                        ? Optional.of(TargetFile.probe(path, true).map(Optional::of))
                        : Optional.empty())
                .orElse(none),
            CopyFound::new);
    if (spec.src().orElse(null) instanceof FileSource.Folder folder) {
      return one.and(new CopyTree(spec, folder).probe(), CopyFound::with);
    }
    Probe<List<Map<String, Value>>> checksums =
        Probe.all(
            Stream.concat(Stream.of(dest), spec.src().map(src -> dest.child(src.name())).stream())
                .filter(_ -> forResult)
                .map(path -> DigestAlgorithm.probeForResult(path, size))
                .toList());
    Probe<Optional<String>> difference =
        spec.src().orElse(null) instanceof FileSource.OnHost onHost
            ? new HostTree(spec, onHost).probe()
            : Probe.constant(Optional.empty());
    return Probe.combine(
        one,
        checksums,
        difference,
        (found, sums, first) ->
            new CopyFound(
                found.at,
                found.isFolder,
                found.inside,
                found.source,
                List.of(),
                sums.isEmpty() ? Map.of() : found.isFolder ? sums.getLast() : sums.getFirst(),
                first,
                ParentDirectories.NONE));
  }
}
