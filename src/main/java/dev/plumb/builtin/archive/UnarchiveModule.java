package dev.plumb.builtin.archive;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileErrors;
import dev.plumb.host.files.FileProblems;
import dev.plumb.module.Arg;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.PlacementFunctions;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.FileSource;
import dev.plumb.value.FileTree;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Unpacks an archive into a directory of the host, again when either changed. */
public final class UnarchiveModule
    implements TaskModule<UnarchiveModule.Spec, UnarchiveModule.Found> {

  record Spec(
      @Arg(
              doc =
                  "The archive: tar with any compression, or zip. A file next to the playbook; with"
                      + " remote_src a path on the host.",
              example = "app.tar.gz",
              from = Arg.Source.FILE,
              onHostWhen = "remote_src !copy")
          FileSource src,
      @Arg(doc = "The directory to unpack into. It must exist.", example = "/opt") RemotePath dest,
      @Arg(doc = "Whether src is a path on the host.") boolean remoteSrc,
      @Arg(doc = "The opposite of remote_src.", defaultValue = "true") boolean copy,
      @Arg(doc = "A path on the host. Nothing is unpacked if it exists.", example = "/opt/app/bin")
          Optional<RemotePath> creates,
      @Arg(doc = "Entries to omit.", example = "[docs]") List<String> exclude,
      @Arg(doc = "The only entries to unpack.", example = "[app/bin]") List<String> include,
      @Arg(doc = "Further options for tar or unzip.", example = "['--strip-components=1']")
          List<String> extraOpts,
      @Arg(doc = "Whether the result has the paths in the archive, as files.") boolean listFiles,
      @Arg(doc = "Whether files that are newer than those in the archive are kept.")
          boolean keepNewer,
      @Arg(
              doc = "Permissions of all files, in octal digits or in words of chmod.",
              example = "u=rwX,go=rX")
          Optional<String> mode,
      @Arg(doc = "The owner of all files.", example = "app") Optional<UserName> owner,
      @Arg(doc = "The group of all files.", example = "app") Optional<UserName> group) {

    Spec {
      if (src instanceof FileSource.Folder folder) {
        throw new IllegalArgumentException(
            "needs an archive in \"src\", but \"%s\" is a directory".formatted(folder.name()));
      }
      String previous = "";
      for (String option : extraOpts) {
        boolean isValue = previous.matches("--(strip-components|exclude|transform|xform)");
        previous = option;
        if ((!option.startsWith("-") && !isValue)
            || option.matches("-[kbnuf]|--(keep-(old|new)|skip|backup).*")) {
          throw new IllegalArgumentException(
              "must have options in \"extra_opts\" that begin with a dash and do not depend on the"
                  + " files in \"dest\", but was given \"%s\"".formatted(option));
        }
      }
    }

    /** All that decides about the files, for comparison with the last run. */
    String options() {
      return (keepNewer ? "keep newer\t" : "")
          + String.join(
              "\t",
              List.of(
                  String.join(" ", exclude),
                  String.join(" ", include),
                  String.join(" ", extraOpts),
                  mode.orElse(""),
                  owner.map(UserName::value).orElse(""),
                  group.map(UserName::value).orElse("")));
    }
  }

  /** How the directory compares with the archive. */
  enum Comparison {
    NO_DIRECTORY,
    NO_ARCHIVE,
    UNKNOWN_FORMAT,
    CREATED,
    SAME,
    DIFFERENT
  }

  /**
   * What the host has.
   *
   * @param files the paths in the archive, if they were asked for
   */
  record Found(Comparison directory, List<String> files) {}

  /*
   * After unpacking, a list of all files with their digests stays in the state directory, under the
   * digest of what was asked for. The task is in sync while that list holds.
   *
   * While files are moved, a note states that "creates" and the list prove nothing.
   */
  private static final String FUNCTIONS =
      FileErrors.EXISTS
          + """
          if [ "$(id -u)" = 0 ]; then st=/var/lib/plumb/archives; else st=${XDG_STATE_HOME:-$HOME/.local/state}/plumb/archives; fi
          list() { k=$(printf '%s\\n' "$@" | sha256sum) && l=$st/${k%% *}; }
          seal() { k=$(cat -- "$l" "$l.others" "$l.names" | sha256sum) && echo "1 ${k%% *}"; }
          unfinished() { list "$1" "${2:-$3}" && moving=$l.unfinished; }
          """;

  // Arguments: destination, "creates", digest of the archive or its path, options, whether to list.
  private static final String QUERY =
      "# unpacked archive\n"
          + FUNCTIONS
          + """
          unfinished "$1" "$2" "$4" || exit 2
          if [ "$2" ] && [ ! -e "$moving" ] && exists "$2"; then echo CREATED; exit 0; fi
          exists "$1" && [ -d "$1" ] || { echo NO_DIRECTORY; exit 0; }
          d=$3
          case $d in /*)
            is_file "$d" || { echo NO_ARCHIVE; exit 0; }
            d=$(sha256sum -- "$3") || exit 2
            d=${d%% *} ;;
          esac
          list "$1" "$d" "$4" || exit 2
          format=1 sealed=
          [ ! -e "$l.format" ] || read -r format sealed <"$l.format" || sealed=cut
          case $sealed:$format in cut:* | *:1) ;; *)
            echo "$l has the format $format, but this plumb reads the format 1. Upgrade plumb." >&2
            exit 2 ;;
          esac
          intact() {
            if [ -e "$l.format" ]; then
              [ "$(seal)" = "$format $sealed" ] || return
            elif [ ! -s "$l" ]; then
              # Without a digest, an empty list is whole only if the archive has no regular file.
              [ -s "$l.names" ] || return
              while IFS= read -r n; do [ -d "./$n" ] || [ -h "./$n" ] || return; done <"$l.names"
            fi
            [ ! -s "$l" ] || sha256sum -c --status -- "$l" || return
            [ ! -s "$l.others" ] || xargs -0 stat -c %i -- <"$l.others"
          } >/dev/null 2>&1
          if [ ! -e "$moving" ] && exists "$l" && cd -- "$1" && intact && { [ -z "$5" ] || exists "$l.names"; }; then
            echo SAME
            [ -z "$5" ] || cat -- "$l.names"
          elif [ "$d" = "$3" ] || tar -tf "$3" >/dev/null 2>&1 || unzip -Z1 "$3" >/dev/null 2>&1; then
            echo DIFFERENT
          else echo UNKNOWN_FORMAT; fi
          """;

  /*
   * Arguments: destination, path of the archive if on the host, options, mode, owner and group, excluded and
   * included patterns, whether newer files are kept, then the options of the program.
   *
   * The archive is unpacked where nobody else can interfere, and its files are then moved: a file that
   * another user can replace must not be written, and its mode not changed.
   */
  private static final String UNPACK =
      "# unpack\n"
          + PlacementFunctions.ENTER
          + PlacementFunctions.PLACE
          + PlacementFunctions.MERGE
          + FUNCTIONS
          + """
          met() {
            x=${1#/proc/self/fd/4/}
            if [ "$dirs" ] && { grep -qxF -e "$x" -e "./$x" </proc/self/fd/4/../names ||
              { [ "$owner$mode" ] && grep -qxF -e "${x%/}" </proc/self/fd/4/../top; }; }; then
              x=$(stat -c %u:%g "$1." 4<&4) || exit
              [ "$x" = "$(stat -c %u:%g .)" ] || chown -- "$x" . || exit
              chmod -- "$(stat -c %a "$1." 4<&4)" . || exit
            fi
          }
          dest=$1 archive=$2 options=$3 mode=$4 owner=$5 exclude=$6 include=$7 newer=$8 dirs=yes
          shift 8
          for x; do [ "$x" != --no-overwrite-dir ] || dirs=; done
          visit "$dest"
          exec 6<.
          scratch
          if [ -z "$archive" ]; then tar -xf - || exit; archive=../archive; fi
          mkdir files && cd files || exit
          d=$(sha256sum -- "$archive") || exit
          unfinished "$dest" "$PLUMB_CREATES" "$options" || exit
          list "$dest" "${d%% *}" "$options" || exit
          set -f
          space=$IFS
          IFS='
          '
          if tar -tf "$archive" >../names 2>../error; then
            for e in $exclude; do set -- "$@" "--exclude=$e"; done
            # BusyBox prints the names that it writes; GNU tar must be asked to.
            v=--show-transformed-names
            if tar --help 2>&1 | grep -q -e "$v"; then set -- "$v" --quoting-style=literal "$@"; else set -- -v "$@"; fi
            tar -xvf "$archive" "$@" -- $include >../names || exit
          elif unzip -Z1 "$archive" >../names 2>>../error; then
            set -- "$@" "$archive" $include
            [ -z "$exclude" ] || set -- "$@" -x $exclude
            unzip -o -q "$@" || exit
          else
            cat ../error >&2
            exit 1
          fi
          cat ../names >../members || exit
          # A directory on the way to an included entry need not be an entry.
          sed -n 's|^\\([^./][^/]*\\)/.*|\\1|p' ../names | sort -u >../top || exit
          cat ../top >>../names
          # The tree is searched, because the names lack implied directories and depend on the options.
          top=1
          if grep -qxF ./ ../names; then top=0; fi
          [ -z "$newer" ] ||
            find . -type f -exec sh -c 'for f; do if [ "../../$f" -nt "$f" ]; then rm -f -- "$f" || exit; fi; done' sh {} + || exit
          find . -type f -exec sha256sum -- {} + >../list && find . -mindepth 1 ! -type f -print0 >../others || exit
          [ -z "$owner" ] || find . -mindepth $top -exec chown -h -- "$owner" {} + || exit
          [ -z "$mode" ] || find . -mindepth $top -depth ! -type l -exec chmod -- "$mode" {} + || exit
          # Only root can move a directory that is not writable. It gets its mode back after the move.
          if [ "$(id -u)" != 0 ]; then
            find . -type d ! -perm -700 ! -path "*$IFS*" -exec stat -c '%a %n' {} ';' -exec chmod u+rwx {} ';' || exit
          fi >../modes
          while IFS= read -r f; do
            if [ "$dirs" ] || [ ! -d "../../${f#* }" ]; then printf '%s\\n' "$f"; fi
          done <../modes >../locked
          set +f
          IFS=$space
          exec 4<.
          cd -P /proc/self/fd/6 || exit
          ( umask 077; mkdir -p -- "$st" && true >"$moving" ) || exit
          sync -- "$moving" 2>/dev/null
          merge /proc/self/fd/4/
          LC_ALL=C sort -r -k 2 </proc/self/fd/4/../locked | while IFS= read -r f; do
            ( visit "$dest/${f#* }" && chmod -- "${f%% *}" . ) || exit
          done || exit
          umask 077
          cat </proc/self/fd/4/../others >"$l.others" || exit
          cat </proc/self/fd/4/../members >"$l.names" && cat </proc/self/fd/4/../list >"$l.new" && mv -f -- "$l.new" "$l" || exit
          seal >"$l.format" || exit
          rm -f -- "$moving"
          """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "unarchive",
            Spec.class,
            "Unpacks an archive into a directory of the host, again when either changed.")
        .with(ModuleTrait.USES_WHOLE_FILES, ModuleTrait.USES_DIRECTORY_TREES);
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    String archive =
        switch (spec.src()) {
          case FileSource.Upload(String _, var content, var _) -> content.sha256().hex();
          case FileSource.OnHost(RemotePath path, boolean _) -> path.value();
          case FileSource.Folder folder -> throw new IllegalStateException(folder.name());
        };
    return Probe.of(
        Command.shell(
                QUERY,
                spec.dest().value(),
                spec.creates().map(RemotePath::value).orElse(""),
                archive,
                spec.options(),
                spec.listFiles() ? "yes" : "")
            .withTimeout(Duration.ofMinutes(10)),
        UnarchiveModule::parse);
  }

  private static Reading<Found> parse(Exec.Exited answer) {
    List<String> lines = answer.out().lines().toList();
    return answer.succeeded() && !lines.isEmpty()
        ? Reading.of(
            new Found(Comparison.valueOf(lines.getFirst()), lines.subList(1, lines.size())))
        : Reading.unreadable("The directory could not be compared: " + answer.err().strip());
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    return switch (found.directory()) {
      case SAME, CREATED -> Plan.inSync();
      case NO_DIRECTORY -> Plan.blocked(FileProblems.missingFolder(spec.dest().child("*")));
      case NO_ARCHIVE ->
          Plan.blocked(
              "File does not exist",
              "There is no archive %s on the host."
                  .formatted(((FileSource.OnHost) spec.src()).path()));
      case UNKNOWN_FORMAT ->
          Plan.blocked(
              "Archive cannot be read",
              "Neither tar nor unzip can list %s on the host. Check the file, and install the program for its compression."
                  .formatted(((FileSource.OnHost) spec.src()).path()));
      case DIFFERENT ->
          Plan.of(
              List.of(Change.of("files", "absent or different", "as in the archive", unpack(spec))),
              new Found(Comparison.SAME, List.of()));
    };
  }

  private static Step unpack(Spec spec) {
    boolean sent = spec.src() instanceof FileSource.Upload;
    String owner =
        spec.owner().map(UserName::value).orElse("")
            + spec.group().map(name -> ":" + name).orElse("");
    List<String> words = new ArrayList<>();
    words.add(spec.dest().value());
    words.add(
        spec.src() instanceof FileSource.OnHost(RemotePath path, boolean _) ? path.value() : "");
    words.add(spec.options());
    words.add(spec.mode().orElse(""));
    words.add(owner);
    words.add(String.join("\n", spec.exclude()));
    words.add(String.join("\n", spec.include()));
    words.add(spec.keepNewer() ? "yes" : "");
    words.addAll(spec.extraOpts());
    Command unpack =
        Command.shell(UNPACK, words.toArray(String[]::new))
            .withEnvironment(
                Map.of("PLUMB_CREATES", spec.creates().map(RemotePath::value).orElse("")))
            .withTimeout(Duration.ofMinutes(30));
    return sent
        ? new Step.Pipe(
            unpack,
            new StreamSource.Archive(
                new FileTree(
                    spec.src().name(),
                    List.of(
                        new FileTree.Entry.File(
                            "archive", ((FileSource.Upload) spec.src()).content(), false)))))
        : new Step.Run(unpack);
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    String src =
        spec.src() instanceof FileSource.OnHost(RemotePath path, boolean _)
            ? path.value()
            : spec.src().name();
    Map<String, Value> result = new LinkedHashMap<>();
    result.put("dest", Value.text(spec.dest().value()));
    result.put("src", Value.text(src));
    if (spec.listFiles()) {
      result.put("files", Value.texts(found.files()));
    }
    return result;
  }
}
