package dev.plumb.module.archive;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.FileOptions;
import dev.plumb.host.files.LabelledModule;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.PlacementScript;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.PlacementFunctions;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Packs files of the host into an archive there, again when one of them changed. */
public final class ArchiveModule
    implements TaskModule<ArchiveModule.Spec, ArchiveModule.Found>,
        ChangesFiles<ArchiveModule.Spec> {

  /** The format of the archive; all but tar and zip are a compressed tar, or a compressed file. */
  enum Format {
    GZ,
    BZ2,
    XZ,
    TAR,
    ZIP
  }

  record Spec(
      @Arg(
              doc = "The files and directories to pack. Names may contain * and ?.",
              example = "[/srv/app, '/etc/app*.conf']")
          List<RemotePath> path,
      @Arg(doc = "The archive.", example = "/var/backups/app.tar.gz") RemotePath dest,
      @Arg(doc = "The format.", example = "zip", defaultValue = "gz") Format format,
      @Arg(
              doc = "Paths to leave out. Names may contain * and ?.",
              example = "[/srv/app/cache]",
              aliases = "exclude")
          List<RemotePath> excludePath,
      @Arg(doc = "Whether to pack a single file into an archive instead of only compressing it.")
          boolean forceArchive,
      @Arg(doc = "Whether to remove the files after they are packed.") boolean remove,
      Permissions access,
      WriteOptions write,
      FileLabels labels)
      implements LabelledModule.Labelled {

    Spec {
      if (path.isEmpty()) {
        throw new IllegalArgumentException("must have a file in \"path\"");
      }
    }

    FileOptions options() {
      return new FileOptions(dest, access, write, Optional.empty(), false, true);
    }

    /** Returns the command with what its script reads from the environment. */
    Command with(Command command) {
      return command
          .withEnvironment(
              Map.of(
                  "PLUMB_PATHS",
                  lines(path),
                  "PLUMB_EXCLUDED",
                  lines(excludePath),
                  "PLUMB_FORMAT",
                  format.name().toLowerCase(Locale.ROOT),
                  "PLUMB_FORCE",
                  forceArchive ? "yes" : "",
                  "PLUMB_REMOVE",
                  remove ? "yes" : "",
                  "PLUMB_ARCHIVE",
                  dest.value()))
          .withTimeout(Duration.ofMinutes(30));
    }

    private static String lines(List<RemotePath> paths) {
      return paths.stream().map(RemotePath::value).collect(Collectors.joining("\n"));
    }
  }

  /** How the archive compares with what would be packed now. */
  enum Comparison {
    NO_FILES,
    SAME,
    DIFFERENT,
    /** A directory that would be removed contains the archive, or a file that is not packed. */
    CONTAINS_MORE
  }

  record Found(FileEntry archive, Comparison content) {}

  /*
   * An archive of the same files has the same bytes: its names are sorted, and it does not contain
   * the time of packing. So the digest of what would be packed shows whether it is current.
   */
  private static final String PACK =
      """
      space=$IFS
      IFS='
      '
      files=
      for x in $PLUMB_PATHS; do
        set -f
        for y in $PLUMB_EXCLUDED; do case $x in $y | $y/*) continue 2 ;; esac; done
        if [ "$x" != "$PLUMB_ARCHIVE" ] && { [ -e "$x" ] || [ -L "$x" ]; }; then files="$files$IFS$x"; fi
      done
      set -f
      set -- $files
      root=
      for x; do
        d=${x%/*}/
        root=${root:-$d}
        while case $d in "$root"*) false ;; esac; do root=${root%/} root=${root%/*}/; done
      done
      squeeze() {
        case $PLUMB_FORMAT in
          gz) gzip -nc ;;
          bz2) bzip2 -c ;;
          xz) xz -T1 -c ;;
          *) cat ;;
        esac
      }
      # tar itself enters the directories, so nobody can exchange one for a link meanwhile; zip would follow links.
      pack() {
        n=$IFS
        IFS=$space
        case $#$PLUMB_FORMAT in
          1gz | 1bz2 | 1xz)
            if [ -f "$1" ] && [ -z "$PLUMB_FORCE" ]; then
              enter "$1" yes
              opened
              squeeze <&3
              return
            fi ;;
        esac
        visit "$root"
        IFS=$n
        set -- "--exclude=${PLUMB_ARCHIVE#"$root"}" "--exclude=${PLUMB_ARCHIVE#"$root"}.*~" '--exclude=.plumb-*' '--exclude=*/.plumb-*'
        for x in $PLUMB_EXCLUDED; do set -- "$@" "--exclude=${x#"$root"}"; done
        for x in $files; do
          for y in $files; do case $x in "$y"/*) continue 2 ;; esac; done
          printf '%s\\n' "${x#"$root"}"
        done | LC_ALL=C sort -u | {
          # The pipe hides a failure, and the archive would lack files. Status 1 means that one changed meanwhile.
          tar -cf - --sort=name --anchored "$@" --verbatim-files-from -T - || [ $? = 1 ] || kill $$
        } | if [ "$PLUMB_FORMAT" = zip ]; then
          d=$(mktemp -d /var/tmp/plumb-XXXXXXXXXX) && tar -xf - -C "$d" && cd -- "$d" || exit 1
          find . -name . -o -print | sed 's|^./||' | LC_ALL=C sort | zip -qXy - -@ | cat
          rm -rf -- "$d"
        else squeeze; fi
      }
      """;

  private static final String QUERY =
      "# files of archive\n"
          + PlacementFunctions.ENTER
          + PACK
          + """
          [ "$files" ] || { echo NO_FILES; exit 0; }
          trap 'exit 2' TERM
          for x in ${PLUMB_REMOVE:+$files}; do
            more=$(find "$x" -samefile "${PLUMB_ARCHIVE%/*}/." 2>/dev/null; for y in $PLUMB_EXCLUDED; do find "$x" -path "$y"; done)
            [ -z "$more" ] || { echo CONTAINS_MORE; exit 0; }
          done
          [ -f "$PLUMB_ARCHIVE" ] || { echo DIFFERENT; exit 0; }
          new=$(pack "$@" | sha256sum) && old=$(sha256sum <"$PLUMB_ARCHIVE") || exit 2
          if [ "$new" = "$old" ]; then echo SAME; else echo DIFFERENT; fi
          """;

  private static final String HOOKS =
      "fill() {\n"
          + PACK
          + """
          pack "$@"
          }
          received() {
            [ -s "$t" ] || no "nothing was packed"
            k=$(date -r . +%s)
          }
          # The archive itself must not change the time of a directory that it contains.
          placed() {
            n=$IFS
            IFS='
          '
            for x in $PLUMB_PATHS; do
              case $h/ in "${x%/}"/*) touch -d "@$k" . ;; esac
            done
            IFS=$n
          }
          """;

  private static final String REMOVE =
      "# remove packed files\n"
          + PlacementFunctions.ENTER
          + PACK
          + """
          for x; do ( IFS=$space; enter "$x" && rm -rf --one-file-system -- "./$a" ) || exit; done
          """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "archive",
            Spec.class,
            "Packs files of the host into an archive there, again when one of them changed.")
        .with(ModuleTrait.USES_WHOLE_FILES, ModuleTrait.USES_DIRECTORY_TREES);
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    return Probe.combine(
        FileEntry.probeFollowingLinks(spec.dest().value()),
        Probe.of(
            spec.with(Command.shell(QUERY)),
            answer ->
                answer.succeeded()
                    ? Reading.of(Comparison.valueOf(answer.out().strip()))
                    : Reading.unreadable(
                        "The files could not be compared with the archive: "
                            + answer.err().strip())),
        Found::new);
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return List.of(spec.options().target(Optional.empty()));
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    Optional<FileEntry.Present> archive =
        found.archive() instanceof FileEntry.Present there ? Optional.of(there) : Optional.empty();
    if (found.content() == Comparison.NO_FILES && archive.isEmpty()) {
      return Plan.blocked(
          "Nothing to pack",
          "None of these paths exists on the host: %s."
              .formatted(
                  spec.path().stream().map(RemotePath::value).collect(Collectors.joining(", "))));
    }
    if (found.content() == Comparison.CONTAINS_MORE) {
      return Plan.failed(
          "Removal would lose files",
          "A directory in \"path\" contains the archive or an excluded file, which \"remove\" would delete too. Name the files in it, as in DIRECTORY/*, or leave \"remove\" out.");
    }
    List<Change> changes = new ArrayList<>();
    if (found.content() == Comparison.DIFFERENT) {
      FileMode before =
          archive.map(there -> there.attributes().mode()).orElse(Permissions.NEW_FILE);
      changes.add(
          Change.of(
              "archive",
              archive.isPresent() ? "outdated" : "absent",
              "current",
              new Step.Run(
                  spec.with(
                      PlacementScript.command(
                          "archive",
                          HOOKS,
                          spec.path().getFirst().value(),
                          spec.options(),
                          spec.access().modeFor(before, false))))));
    } else {
      archive.ifPresent(there -> changes.addAll(spec.access().changes(spec.dest(), there)));
    }
    if (spec.remove() && found.content() != Comparison.NO_FILES) {
      changes.add(
          Change.of("files", "present", "absent", new Step.Run(spec.with(Command.shell(REMOVE)))));
    }
    return Plan.of(
        changes,
        new Found(
            spec.access()
                .appliedTo(
                    archive.orElse(
                        new FileEntry.Regular(FileAttributes.ofNewFile(Permissions.NEW_FILE)))),
            spec.remove() ? Comparison.NO_FILES : Comparison.SAME));
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    return found.archive().result(spec.dest());
  }
}
