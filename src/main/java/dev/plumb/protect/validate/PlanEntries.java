package dev.plumb.protect.validate;

import dev.plumb.change.Change;
import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.predict.PendingChanges;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.OpaqueModule;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.internal.Housekeeping;
import dev.plumb.protect.validate.ViewEntry.Edit;
import dev.plumb.protect.validate.ViewEntry.Gap;
import dev.plumb.protect.validate.ViewEntry.Operation;
import dev.plumb.protect.validate.ViewEntry.Source;
import dev.plumb.protect.validate.ViewEntry.Validator;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the plan of one call into entries of a view. What it cannot translate is a gap. */
final class PlanEntries {

  private static final Pattern PATH = Pattern.compile("(?<![\\w/.])/(?!dev/|bin/sh)[\\w./@+-]*\\w");
  private static final Pattern INSTALLS =
      Pattern.compile("\\b(?:apt|apt-get|dnf|yum)\\b[^;&|\\n]* install ([^;&|\\n]*)");

  /** The kinds of resources that bring files of their own, as a package does. */
  private static final Pattern BRINGS_FILES =
      Pattern.compile("(.* )?package|package file|snap|alternative|container|supervisor program");

  private final Source source;
  private final ModuleCall<?, ?> call;
  private final Impact impact;
  private final List<ViewEntry> entries = new ArrayList<>();
  private final Set<RemotePath> written = new HashSet<>();

  PlanEntries(Source source, ModuleCall<?, ?> call, Impact impact) {
    this.source = source;
    this.call = call;
    this.impact = impact;
  }

  /** Returns the entries of a plan that an apply would carry out. */
  List<ViewEntry> certain(PendingChanges pending) {
    for (Change change : impact.changes()) {
      for (Step step : change.steps()) {
        if (step instanceof Step.Write write) {
          addWrite(write, pending);
        }
      }
    }
    for (Change change : impact.changes()) {
      change
          .file()
          .filter(text -> !written.contains(text.path()))
          .ifPresent(text -> {
            // Another kind of step writes it, with permissions that the plan does not show.
            addWrite(Step.Write.of(text.path(), text.after(), Optional.empty()), pending);
          });
    }
    for (PathUse use : impact.footprint().paths()) {
      if (use.changes() && impact.paths().contains(use.path()) && !written.contains(use.path())) {
        addPath(use);
      }
    }
    addOthers();
    return entries;
  }

  /** Returns the entries of a task that may do all that its footprint allows. */
  List<ViewEntry> unknown() {
    impact.footprint().paths().stream().filter(PathUse::changes).forEach(this::addGap);
    addOthers();
    return entries;
  }

  private void addWrite(Step.Write write, PendingChanges pending) {
    RemotePath path = write.path();
    written.add(path);
    // An edit of the present text would undo an earlier task whose text is not known.
    boolean isOutdated =
        write.replaces().isPresent()
            && pending.text(path).isEmpty()
            && impact.texts().stream().anyMatch(text -> text.path().equals(path));
    Optional<Bytes> content = isOutdated ? Optional.empty() : PendingChanges.load(write.content());
    if (content.isEmpty()) {
      gap(Gap.Kind.FILE, path.value());
      return;
    }
    String owner =
        write.owner().map(UserName::value).orElse("")
            + write.group().map(group -> ":" + group).orElse("");
    if (write.owner().isEmpty() && impact.creates(path) && !call.runAs().equals(HostView.ROOT)) {
      owner = call.runAs().user().map(UserName::value).orElse("") + owner;
    }
    Edit edit =
        new Edit(
            source,
            Operation.WRITE,
            path,
            List.of(
                write.mode().map(FileMode::toString).orElse(""),
                owner,
                String.valueOf(write.follow())),
            content.get());
    write
        .validate()
        .ifPresent(
            command -> entries.add(Validator.of(source, command, call.runAs(), Optional.of(edit))));
    entries.add(edit);
  }

  private void addPath(PathUse use) {
    Findings.Entry expected = impact.expected(use.path()).orElse(null);
    if (use.tree() && !written.isEmpty()) {
      // The view has the files of a copied directory, but neither its links nor all modes.
      gap(Gap.Kind.PLACE, use.path().value());
    } else if (expected == null || use.tree() || use.access() == PathUse.Access.AFFECTS) {
      addGap(use);
    } else {
      switch (expected.type()) {
        case MISSING -> edit(Operation.REMOVE, use, List.of());
        case DIRECTORY -> edit(Operation.DIRECTORY, use, permissions(use, expected));
        case LINK -> edit(Operation.SYMLINK, use, List.of(expected.content().toString()));
        case FILE, OTHER -> {
          if (impact.changesOnlyPermissions(use.path())) {
            edit(Operation.PERMISSIONS, use, permissions(use, expected));
          } else {
            addGap(use);
          }
        }
      }
    }
  }

  private static List<String> permissions(PathUse use, Findings.Entry expected) {
    if (!(expected.permissions() instanceof List<?> parts) || parts.size() != 3) {
      return List.of("", "");
    }
    return List.of(
        parts.get(0).toString(),
        (use.permissions().contains(PathUse.Permission.OWNER) ? parts.get(1).toString() : "")
            + (use.permissions().contains(PathUse.Permission.GROUP) ? ":" + parts.get(2) : ""));
  }

  private void addOthers() {
    boolean installs = impact.installsPackages();
    for (Resource resource : impact.changedResources()) {
      installs |= BRINGS_FILES.matcher(resource.kind()).matches();
      switch (resource.kind()) {
        case Resource.USER, Resource.GROUP -> gap(Gap.Kind.ACCOUNT, resource.name());
        case Resource.RUNNING_SERVICE ->
            entries.addAll(starts(source, ServiceControl.keptRunning(impact)));
        case Resource.ENABLED_SERVICE -> {}
        default -> gap(Gap.Kind.RESOURCE, resource.toString());
      }
    }
    if (installs) {
      gap(Gap.Kind.PACKAGE, "");
    } else if (mayDoAnything()) {
      gap(Gap.Kind.COMMAND, "");
    }
  }

  private boolean mayDoAnything() {
    Footprint footprint = call.footprint();
    boolean isOpen =
        footprint.reach() == Footprint.Reach.UNDECLARED
            || call.module() instanceof OpaqueModule
            || (footprint.reach() == Footprint.Reach.OTHER_FILES
                && footprint.resources().stream().noneMatch(ResourceUse::manages));
    return isOpen
        && TaskKind.of(call) != TaskKind.READ_ONLY
        && !Housekeeping.isAll(impact.changes());
  }

  /** systemd makes the runtime directory of a unit before the unit reads its files. */
  private static List<Gap> starts(Source source, List<String> units) {
    return Stream.concat(
            Stream.of(new Gap(source, Gap.Kind.PLACE, "/run")),
            units.stream().map(unit -> new Gap(source, Gap.Kind.START, unit)))
        .toList();
  }

  private static Stream<String> paths(String text) {
    return PATH.matcher(text).results().map(MatchResult::group).distinct();
  }

  /** Returns the gaps of a task of which only the words of its command or arguments are known. */
  static List<Gap> unplanned(Source source, List<String> words) {
    String line = String.join(" ", words);
    Optional<ServiceControl> control = ServiceControl.of(words);
    if (control.isPresent()) {
      return starts(source, control.get().started());
    }
    List<Gap> gaps = new ArrayList<>(List.of(new Gap(source, Gap.Kind.COMMAND, "")));
    paths(line).forEach(path -> gaps.add(new Gap(source, Gap.Kind.FILE, path)));
    if (line.matches("(?s).*\\ba2(en|dis)(mod|site|conf)\\b.*")) {
      gaps.add(new Gap(source, Gap.Kind.FILE, "/etc/apache2"));
    }
    INSTALLS
        .matcher(line)
        .results()
        .flatMap(found -> Stream.of(found.group(1).split("\\s+")))
        .forEach(name -> gaps.add(new Gap(source, Gap.Kind.RESOURCE, "package " + name)));
    return gaps;
  }

  private void edit(Operation operation, PathUse use, List<String> arguments) {
    entries.add(new Edit(source, operation, use.path(), arguments, Bytes.EMPTY));
  }

  private void addGap(PathUse use) {
    boolean isHome =
        use.access() == PathUse.Access.AFFECTS
            && impact.changedResources().stream()
                .anyMatch(each -> each.kind().equals(Resource.USER));
    gap(isHome ? Gap.Kind.PLACE : Gap.Kind.FILE, use.path().value());
  }

  private void gap(Gap.Kind kind, String name) {
    entries.add(new Gap(source, kind, name));
  }
}
