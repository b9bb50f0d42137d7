package dev.plumb.builtin.archive;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.FileProblems;
import dev.plumb.host.net.HostDownload;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ListsEntries;
import dev.plumb.module.internal.NeedsPrograms;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Canonical;
import dev.plumb.value.FileOrUrl;
import dev.plumb.value.FileSource;
import dev.plumb.value.FileTree;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Samples;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Unpacks an archive into a directory of the host, again when either changed. */
public final class UnarchiveModule
    implements NeedsPrograms<UnarchiveModule.Spec, UnarchiveModule.Found>,
        TaskModule<UnarchiveModule.Spec, UnarchiveModule.Found>,
        ShowsLines<UnarchiveModule.Spec, UnarchiveModule.Found> {

  record Spec(
      @Arg(
              doc =
                  "The archive: tar with any compression, or zip. A file next to the playbook; with"
                      + " remote_src a path on the host, or a URL that the host downloads.",
              example = "app.tar.gz",
              from = Arg.Source.FILE,
              onHostWhen = "remote_src !copy",
              asStoredWhen = "!decrypt")
          FileOrUrl src,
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
          Optional<ChmodMode> mode,
      @Arg(doc = "The owner of all files.", example = "app") Optional<UserName> owner,
      @Arg(doc = "The group of all files.", example = "app") Optional<UserName> group,
      @Canonical.Added
          @Arg(
              doc =
                  "Whether the server of a URL must have a certificate that the host trusts. Default: true.",
              example = "false")
          Optional<Boolean> validateCerts,
      @Canonical.Added
          @Arg(
              doc = "Whether an archive that is encrypted by a vault is decrypted. Default: true.",
              example = "false")
          Optional<Boolean> decrypt,
      @Canonical.Added @Arg(doc = "Accepted for Ansible compatibility; ignored.", example = "65536")
          Optional<Integer> ioBufferSize,
      @Canonical.Added @Arg(doc = "Accepted for Ansible compatibility; ignored.")
          boolean unsafeWrites,
      @Canonical.Added FileLabels labels,
      @Canonical.Added Language language)
      implements ListsEntries {

    Spec {
      if (src.file().orElse(null) instanceof FileSource.Folder folder) {
        throw new IllegalArgumentException(
            "needs an archive in \"src\", but \"%s\" is a directory".formatted(folder.name()));
      }
      for (String option : extraOpts) {
        if (option.matches("-[kbnuf]|--(keep-(old|new)|skip|backup).*")) {
          throw new IllegalArgumentException(
              "must have options in \"extra_opts\" that do not depend on the files in \"dest\", but was given \"%s\""
                  .formatted(option));
        }
      }
      if (labels.attributes().isPresent()) {
        throw Unsupported.limit("\"attributes\"; set them with the module file");
      }
    }

    /** Returns the command with what the scripts read from the environment and standard input. */
    Command applyTo(Command script) {
      Command command =
          script.withEnvironment(
              Map.of(
                  "PLUMB_CREATES", creates.map(RemotePath::value).orElse(""),
                  "PLUMB_LABEL", String.join("\n", labels.options()),
                  "PLUMB_ATTRIBUTES",
                      (mode.isPresent() ? "%a " : "")
                          + (owner.isPresent() ? "%u " : "")
                          + (group.isPresent() ? "%g" : "")));
      return src.url()
          .map(url -> HostDownload.of(url, validateCerts.orElse(true)).applyTo(command))
          .orElse(command);
    }

    @Override
    public Probe<List<String>> entries() {
      return query(this, true)
          .flatMap(
              found ->

                  // With -j, unzip leaves out the directories that the names have.
                  found.directory() == Comparison.SAME && !extraOpts.contains("-j")
                      ? Reading.of(found.files())
                      : Reading.unreadable("The archive was not compared with the directory."));
    }

    /** Returns the path of an archive that is on the host. */
    Optional<RemotePath> onHost() {
      return src.file().orElse(null) instanceof FileSource.OnHost archive
          ? Optional.of(archive.path())
          : Optional.empty();
    }

    /** Returns the URL, the path on the host, or the name of the uploaded file. */
    String shownSource() {
      return src.url()
          .or(() -> onHost().map(RemotePath::value))
          .orElseGet(() -> src.file().orElseThrow().name());
    }

    /** All that decides about the files, for comparison with the last run. */
    String options() {
      return String.join("", labels.options())
          + (keepNewer ? "keep newer\t" : "")
          + String.join(
              "\t",
              List.of(
                  String.join(" ", exclude),
                  String.join(" ", include),
                  String.join(" ", extraOpts),
                  mode.map(ChmodMode::mode).orElse(""),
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
   * @param difference what differs, if the directory does
   */
  record Found(Comparison directory, List<String> files, String difference, FileEntry dest) {

    Found(Comparison directory, List<String> files) {
      this(directory, files, UnarchiveModule.difference(List.of()), new FileEntry.Missing());
    }
  }

  private static final ShellScript QUERY =
      ShellScript.of(UnarchiveModule.class, "unarchive-query.sh");

  private static final ShellScript UNPACK =
      ShellScript.of(UnarchiveModule.class, "unarchive-unpack.sh");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "unarchive",
        Spec.class,
        "Unpacks an archive into a directory of the host, again when either changed.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    Footprint footprint =
        Footprint.NONE
            .writesTree(spec.dest())
            .with(PathUse.Access.CREATES, spec.creates().stream());
    return spec.onHost().map(footprint::reads).orElse(footprint);
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    return query(spec, spec.listFiles())
        .and(
            FileEntry.probeFollowingLinks(spec.dest().value()),
            (found, dest) -> new Found(found.directory(), found.files(), found.difference(), dest));
  }

  private static Probe<Found> query(Spec spec, boolean listsFiles) {
    String archive =
        switch (spec.src().file().orElse(null)) {
          case FileSource.Upload(String _, var content, var _) -> content.sha256().hex();
          case FileSource.OnHost(RemotePath path, boolean _) -> path.value();
          case null -> "url";
          case FileSource.Folder folder -> throw new IllegalStateException(folder.name());
        };
    return Probe.of(
        spec.applyTo(
                QUERY.command(
                    spec.dest().value(),
                    spec.creates().map(RemotePath::value).orElse(""),
                    archive,
                    spec.options(),
                    listsFiles ? "yes" : ""))
            .withTimeout(Duration.ofMinutes(10)),
        UnarchiveModule::parse);
  }

  private static Reading<Found> parse(Exec.Exited answer) {
    List<String> lines = answer.out().lines().toList();
    if (!answer.succeeded() || lines.isEmpty()) {
      return Reading.unreadable("The directory could not be compared: " + answer.err().strip());
    }
    Comparison comparison = Comparison.valueOf(lines.getFirst());
    List<String> rest = lines.subList(1, lines.size());
    return Reading.of(
        comparison == Comparison.DIFFERENT
            ? new Found(comparison, List.of(), difference(rest), new FileEntry.Missing())
            : new Found(comparison, rest));
  }

  /**
   * @param lines none if this archive was never unpacked; else an empty one, and sha256sum's
   *     failures
   */
  private static String difference(List<String> lines) {
    List<String> files =
        lines.stream()
            .filter(line -> !line.isEmpty())
            .map(line -> line.replaceFirst("^\\./", "").replaceFirst(": FAILED.*", ""))
            .toList();
    return lines.isEmpty()
        ? "not unpacked from this archive"
        : files.isEmpty()
            ? "other permissions, or a link or directory is missing"
            : "missing or edited (" + Samples.of(files) + ")";
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    return switch (found.directory()) {
      case SAME, CREATED -> Plan.inSync();
      case NO_DIRECTORY -> Plan.blocked(FileProblems.missingFolder(spec.dest().child("*")));
      case NO_ARCHIVE ->
          Plan.blocked(
              "File does not exist",
              "There is no archive %s on the host.".formatted(spec.shownSource()));
      case UNKNOWN_FORMAT ->
          Plan.blocked(
              "Archive cannot be read",
              "Neither tar nor unzip can list %s on the host. Check the file, and install the %s."
                  .formatted(
                      spec.shownSource(),
                      spec.shownSource().endsWith(".zip")
                          ? "package unzip"
                          : "program for its compression"));
      case DIFFERENT ->
          Plan.of(
              List.of(
                  Change.of("files", "absent or different", "as in the archive", unpack(spec))
                      .describedAs("files", found.difference(), "as in the archive")),
              new Found(Comparison.SAME, List.of()));
    };
  }

  private static Step unpack(Spec spec) {
    String owner =
        spec.owner().map(UserName::value).orElse("")
            + spec.group().map(name -> ":" + name).orElse("");
    List<String> words = new ArrayList<>();
    words.add(spec.dest().value());
    words.add(
        spec.src().url().isPresent() ? "url" : spec.onHost().map(RemotePath::value).orElse(""));
    words.add(spec.options());
    words.add(spec.mode().map(ChmodMode::mode).orElse(""));
    words.add(owner);
    words.add(String.join("\n", spec.exclude()));
    words.add(String.join("\n", spec.include()));
    words.add(spec.keepNewer() ? "yes" : "");
    words.addAll(spec.extraOpts());
    Command unpack =
        spec.applyTo(UNPACK.command(words.toArray(String[]::new)))
            .withTimeout(Duration.ofMinutes(30));
    return spec.src().file().orElse(null) instanceof FileSource.Upload sent
        ? new Step.Pipe(
            unpack,
            new StreamSource.Archive(
                new FileTree(
                    sent.name(),
                    List.of(new FileTree.Entry.File("archive", sent.content(), false)))))
        : new Step.Run(unpack);
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    Map<String, Value> result = found.dest().result(spec.dest());
    result.put("src", Value.text(spec.shownSource()));
    if (AnsibleRule.CREATES_SKIPS.appliesTo(spec.language())
        && found.directory() == Comparison.CREATED) {
      result.put("skipped", Value.bool(true));
      result.put("msg", Value.text("skipped, since " + spec.creates().orElseThrow() + " exists"));
    }
    if (spec.listFiles()) {
      result.put("files", Value.texts(found.files()));
    }
    return result;
  }

  @Override
  public List<String> programs(
      Spec spec,
      Found
          found) { // Only the content shows the format, so a name that promises none needs nothing
    // certain.
    String name = spec.shownSource().toLowerCase(Locale.ROOT);
    return switch (name.substring(name.lastIndexOf('.') + 1)) {
      case "zip", "jar", "war" -> List.of("unzip");
      case "tar" -> List.of("tar");
      case "gz", "tgz" -> List.of("tar", "gzip");
      case "bz2", "tbz2" -> List.of("tar", "bzip2");
      case "xz", "txz" -> List.of("tar", "xz");
      case "zst" -> List.of("tar", "zstd");
      default -> List.of();
    };
  }

  @Override
  public List<Lines> lines(Spec spec, Found found, Change change) {
    return change.property().equals("files")
        ? List.of(new Lines.None("the files are in an archive"))
        : List.of();
  }
}
