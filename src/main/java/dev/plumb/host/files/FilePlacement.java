package dev.plumb.host.files;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.change.Plan;
import dev.plumb.remote.Step;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How a file gets its content, mode and owner: what copy, template and lineinfile have in common.
 *
 * @param overwrite whether a file that holds something else is changed
 */
public record FilePlacement(FileOptions options, ContentSource source, boolean overwrite) {

  private static final String COPY =
      """
      fill() { contents "$source"; }
      received() { :; }
      """;

  /** Where the content comes from. */
  public sealed interface ContentSource {
    Sha256 digest();
  }

  /**
   * Content that is sent.
   *
   * @param before the old content that the new one was made from, if any
   */
  public record FromController(Content content, Optional<Content> before) implements ContentSource {
    @Override
    public Sha256 digest() {
      return content.sha256();
    }
  }

  /** A file that is on the host already. */
  public record FromHost(RemotePath source, Sha256 digest) implements ContentSource {}

  private RemotePath path() {
    return options.path();
  }

  private Permissions access() {
    return options.access();
  }

  public Plan<TargetFile> plan(TargetFile spot) {
    return plan(spot, Permissions.NONE);
  }

  /**
   * @param newParents the permissions of directories that are created for the file
   */
  public Plan<TargetFile> plan(TargetFile spot, Permissions newParents) {
    return switch (spot.entry()) {
      case FileEntry.Obstructed _ -> Plan.failed(FileProblems.obstructed(path()));
      case FileEntry.Missing _
          when spot.folder() instanceof FileEntry.Missing && !options.create() ->
          Plan.blocked(FileProblems.missingFolder(path()));
      case FileEntry.Missing _ -> create(spot, newParents);
      case FileEntry.Regular found -> {
        Sha256 now = spot.digest().orElse(Content.utf8("").sha256());
        yield !overwrite
            ? Plan.inSync()
            : now.equals(source.digest())
                ? Plan.of(
                    access().changes(path(), found),
                    new TargetFile(access().appliedTo(found), spot.folder(), spot.digest()))
                : replace(spot, found, now);
      }
      case FileEntry.Link _ when !overwrite -> Plan.inSync();
      case FileEntry.Link link -> replaceLink(spot, link);
      case FileEntry.Directory found ->
          Plan.failed(
              FileProblems.wrongKind(
                  path(), "file", found, "To put the file into it, name it: " + path() + "/NAME."));
      case FileEntry.Present found ->
          Plan.failed(
              FileProblems.wrongKind(path(), "file", found, "Remove it first, with module file."));
    };
  }

  private Plan<TargetFile> create(TargetFile spot, Permissions newParents) {
    List<Change> changes = new ArrayList<>();
    FileEntry folder = spot.folder();
    if (!(folder instanceof FileEntry.Present)) {
      changes.add(makeParent(path(), newParents));
      folder = new FileEntry.Directory(FileAttributes.ofNewFile(Permissions.NEW_FOLDER));
    }
    changes.add(content("absent", access().modeFor(Permissions.NEW_FILE, false)));
    changes.addAll(access().changesOnCreation(Permissions.NEW_FILE, false));
    return expecting(
        changes, new FileEntry.Regular(FileAttributes.ofNewFile(Permissions.NEW_FILE)), folder);
  }

  /** Returns the change that creates the missing directory of a file. */
  public static Change makeParent(RemotePath path) {
    return makeParent(path, Permissions.NONE);
  }

  private static Change makeParent(RemotePath path, Permissions permissions) {
    return Change.of(
        "parent",
        "absent",
        "directory",
        FileCommands.makeFolder(
            path.parent(), permissions, permissions.modeFor(Permissions.NEW_FOLDER, true)));
  }

  private Plan<TargetFile> replace(TargetFile spot, FileEntry.Regular found, Sha256 now) {
    List<Change> changes = new ArrayList<>();
    changes.add(content(shorten(now), access().modeFor(found.attributes().mode(), false)));
    // The write brings mode and owner too; they are reported, but need no separate steps.
    access().changes(path(), found).stream()
        .filter(change -> !change.before().equals(change.after()))
        .map(change -> Change.of(change.property(), change.before(), change.after()))
        .forEach(changes::add);
    return expecting(changes, found, spot.folder());
  }

  private Plan<TargetFile> replaceLink(TargetFile spot, FileEntry.Link link) {
    List<Change> changes = new ArrayList<>();
    changes.add(content(link.describe(), access().modeFor(Permissions.NEW_FILE, false)));
    changes.addAll(access().changesOnCreation(Permissions.NEW_FILE, false));
    return expecting(
        changes,
        new FileEntry.Regular(FileAttributes.ofNewFile(Permissions.NEW_FILE)),
        spot.folder());
  }

  private Plan<TargetFile> expecting(
      List<Change> changes, FileEntry.Regular file, FileEntry folder) {
    return new Plan.Needed<>(
        changes, new TargetFile(access().appliedTo(file), folder, Optional.of(source.digest())));
  }

  private Change content(String before, Optional<FileMode> mode) {
    String after = shorten(source.digest());
    return switch (source) {
      case FromController(Content content, Optional<Content> old) ->
          Change.of(
                  "content",
                  before,
                  after,
                  new Step.Write(
                      path(),
                      content,
                      mode,
                      access().owner(),
                      access().group(),
                      options.validate().map(ValidationCommand::command),
                      options.write().backup(),
                      options.follow(),
                      options.write().unsafeWrites(),
                      old.map(Content::sha256)))
              .withFileText(new FileText(path(), old, content));
      case FromHost(RemotePath source, Sha256 _) ->
          Change.of(
              "content",
              before,
              after,
              new Step.Run(PlacementScript.withHooks("copy", COPY, source.value(), options, mode)));
    };
  }

  /** Enough of a digest to distinguish two contents. */
  static String shorten(Sha256 digest) {
    return "sha256:" + digest.hex().substring(0, 12);
  }
}
