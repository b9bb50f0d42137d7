package dev.plumb.builtin.archive;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.FileProblems;
import dev.plumb.host.net.Checksum;
import dev.plumb.host.net.ChecksumList;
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
import dev.plumb.module.internal.Warns;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Canonical;
import dev.plumb.value.FileMode;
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
        Warns<UnarchiveModule.Spec, UnarchiveModule.Found>,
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
      @Arg(
              doc =
                  "Whether the server of a URL must have a certificate that the host trusts. Default: true.",
              example = "false")
          Optional<Boolean> validateCerts,
      @Arg(
              doc = "Whether an archive that is encrypted by a vault is decrypted. Default: true.",
              example = "false")
          Optional<Boolean> decrypt,
      @Arg(doc = "Accepted for Ansible compatibility; ignored.", example = "65536")
          Optional<Integer> ioBufferSize,
      @Arg(doc = "Accepted for Ansible compatibility; ignored.") boolean unsafeWrites,
      @Arg(
              doc =
                  "The digest that the archive must have, as for get_url. Nothing is unpacked if it differs. A host that has the files of this archive does not download it again.",
              example = "sha1:6fcf9dfbd479ed82697fee719b9f8c610a11ff2a")
          Optional<Checksum> checksum,
      @Canonical.Omitted ArchiveBeginning beginning,
      FileLabels labels,
      Language language)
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
    Command applyTo(Command script, Optional<Checksum> resolved) {
      Command command =
          script
              .withEnvironment(checksumVariables(resolved))
              .withEnvironment(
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

    private Map<String, String> checksumVariables(Optional<Checksum> resolved) {
      return Map.of(
          "PLUMB_SUM", checksum.map(sum -> sum.kind().program()).orElse(""),
          "PLUMB_DIGEST", resolved.map(Checksum::digits).orElse(""),
          "PLUMB_CHECKSUM",
              checksum
                  .map(sum -> sum.kind() + " " + (sum.isListed() ? fileName() : sum.digits()))
                  .orElse(""));
    }

    /** Returns the download of the list that the checksum names. */
    HostDownload list() {
      return HostDownload.of(checksum.orElseThrow().digits(), validateCerts.orElse(true));
    }

    String fileName() {
      return src.url().map(HostDownload::fileName).orElseGet(() -> src.file().orElseThrow().name());
    }

    @Override
    public Probe<List<String>> entries() {
      return query(this, true)
          .flatMap(found ->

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
    WRONG_CHECKSUM,
    CREATED,
    SAME,
    DIFFERENT
  }

  /**
   * What the host has.
   *
   * @param files the paths in the archive, if they were asked for
   * @param difference what differs, if the directory does
   * @param detail what unarchive-query.sh prints after the verdict
   */
  record Found(
      Comparison directory,
      List<String> files,
      String difference,
      FileEntry dest,
      String detail,
      ChecksumList checksums) {

    Found(Comparison directory, List<String> files, String difference, String detail) {
      this(directory, files, difference, new FileEntry.Missing(), detail, ChecksumList.NONE);
    }

    Found(Comparison directory, List<String> files) {
      this(directory, files, UnarchiveModule.difference(List.of()), "");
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
    return Probe.combine(
        query(spec, spec.listFiles()),
        FileEntry.probeFollowingLinks(spec.dest().value()),
        ChecksumList.probe(spec.checksum(), (_, script) -> spec.list().applyTo(script)),
        (found, dest, list) ->
            new Found(
                found.directory(), found.files(), found.difference(), dest, found.detail(), list));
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
                    listsFiles ? "yes" : ""),
                spec.checksum().filter(sum -> !sum.isListed()))
            .withTimeout(Duration.ofMinutes(10)),
        UnarchiveModule::parse);
  }

  private static Reading<Found> parse(Exec.Exited answer) {
    List<String> lines = answer.out().lines().toList();
    if (!answer.succeeded() || lines.isEmpty()) {
      return Reading.unreadable("The directory could not be compared: " + answer.err().strip());
    }
    String[] verdict = (lines.getFirst() + " ").split(" ", 2);
    Comparison comparison = Comparison.valueOf(verdict[0]);
    String detail = verdict[1].strip();
    List<String> rest = lines.subList(1, lines.size());
    return Reading.of(
        comparison == Comparison.DIFFERENT
            ? new Found(comparison, List.of(), difference(rest), detail)
            : new Found(comparison, rest, difference(List.of()), detail));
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
    Optional<Checksum> checksum =
        spec.checksum().flatMap(declared -> found.checksums().resolve(declared, spec.fileName()));
    if (spec.checksum().isPresent()
        && checksum.isEmpty()
        && found.directory() != Comparison.CREATED) {
      return Plan.blocked(found.checksums().problem(spec.list().withoutSecrets(), spec.fileName()));
    }
    return switch (found.directory()) {
      // The list can have other digits than when the archive was unpacked.
      case SAME ->
          spec.checksum().filter(Checksum::isListed).isEmpty()
                  || checksum.orElseThrow().digits().equals(found.detail())
              ? Plan.inSync()
              : unpack(spec, found, checksum);
      case CREATED -> Plan.inSync();
      case WRONG_CHECKSUM ->
          Plan.blocked(
              "Archive has another checksum",
              "%s has the digest %s, not %s. Nothing was unpacked. Check the archive, or correct \"checksum\"."
                  .formatted(spec.shownSource(), found.detail(), checksum.orElseThrow().digits()));
      case NO_DIRECTORY -> Plan.blocked(FileProblems.missingFolder(spec.dest().child("*")));
      case NO_ARCHIVE ->
          Plan.blocked(
              "File does not exist",
              "There is no archive %s on the host.".formatted(spec.shownSource()));
      case UNKNOWN_FORMAT ->
          Plan.blocked("Archive cannot be read", whyUnreadable(spec.shownSource()));
      case DIFFERENT -> unpack(spec, found, checksum);
    };
  }

  private static String whyUnreadable(String archive) {
    if (archive.endsWith(".gz") && !archive.endsWith(".tar.gz")) {
      return "tar finds no archive in %s. To decompress a single file, run gunzip in a command with \"creates\"."
          .formatted(archive);
    }
    return "Neither tar nor unzip can list %s on the host. Check the file, and install the %s."
        .formatted(
            archive, archive.endsWith(".zip") ? "package unzip" : "program for its compression");
  }

  private static Plan<Found> unpack(Spec spec, Found found, Optional<Checksum> checksum) {
    return Plan.of(
        List.of(
            Change.of("files", "absent or different", "as in the archive", step(spec, checksum))
                .describedAs("files", found.difference(), "as in the archive")),
        new Found(
            Comparison.SAME,
            List.of(),
            difference(List.of()),
            new FileEntry.Missing(),
            checksum.map(Checksum::digits).orElse(""),
            found.checksums()));
  }

  private static Step step(Spec spec, Optional<Checksum> checksum) {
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
        spec.applyTo(UNPACK.command(words.toArray(String[]::new)), checksum)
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

  /** Reports that the archive has other permissions for the destination, and which ones win. */
  @Override
  public List<Diagnostic> warnings(Spec spec, Found found) {
    // Whether the destination is fresh, the ID of the user, and the entry in the listing of tar.
    String[] detail = (found.detail() + " ").split(" ", 3);
    if (found.directory() != Comparison.DIFFERENT
        || detail.length < 3
        || !(found.dest() instanceof FileEntry.Directory(FileAttributes dest))
        || !spec.include().isEmpty()
        || spec.extraOpts().stream()
            .anyMatch(option -> option.matches("--(strip|no-|transform|xform|one-top).*"))) {
      return List.of();
    }
    Optional<ArchiveTop> top =
        spec.src().file().orElse(null) instanceof FileSource.Upload
            ? ArchiveTop.find(spec.beginning().bytes().toArray())
            : ArchiveTop.ofListing(detail[2]);
    // For another user, tar takes no owner from the archive, and applies the umask.
    boolean isRoot = detail[1].equals("0");
    List<String> others = new ArrayList<>();
    top.filter(entry -> isRoot && spec.owner().isEmpty() && !entry.hasOwnerOf(dest))
        .ifPresent(entry -> others.add("the owner " + entry.owner()));
    top.map(entry -> new FileMode(entry.mode().bits() & (isRoot ? 07777 : 0755)))
        .filter(mode -> spec.mode().isEmpty() && !mode.equals(dest.mode()))
        .ifPresent(mode -> others.add("the mode " + mode));
    if (others.isEmpty()) {
      return List.of();
    }
    String entry =
        "The entry \"./\" of the archive has %s.".formatted(String.join(" and ", others));
    return List.of(
        detail[0].equals("yes")
            ? Diagnostic.warning(
                "Archive sets the permissions of its destination",
                Place.NONE,
                "%s %s gets that too, because it is empty and has the default permissions. To prevent it, add:\n    extra_opts: [--no-overwrite-dir]"
                    .formatted(entry, spec.dest()))
            : Diagnostic.warning(
                "Destination keeps its permissions",
                Place.NONE,
                "%s %s keeps its own. To change them, use the module \"file\"."
                    .formatted(entry, spec.dest())));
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
