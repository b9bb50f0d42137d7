package dev.plumb.engine.drift;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.ManagedPart;
import dev.plumb.module.PathUse;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.internal.Creation;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Canonical;
import dev.plumb.value.FileSource;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Derives declarations from what modules state about their calls. Thread-safe. */
final class Declarations {

  /** Footprints have all settings of these kinds, so that different tasks can agree on them. */
  private static final Set<String> COMPARABLE =
      Set.of(Resource.PACKAGE, Resource.RUNNING_SERVICE, Resource.ENABLED_SERVICE);

  private static final int USUAL_UMASK = 0022;

  /** The mode of a file of the project, which follows the digest of its content. */
  private static final Pattern SOURCE_MODE =
      Pattern.compile(",(?<=[0-9a-f]{64},)FileMode\\(\\d:(\\d{1,4})\\)\\)");

  private final Redaction redaction;
  private final Digests digests = new Digests();

  /**
   * A call, as far as it is recorded.
   *
   * @param context what else decides its result, such as the environment
   * @param hidden whether all its arguments count as secrets
   */
  record Subject(
      PlumbModule<?, ?> module,
      Record spec,
      Footprint footprint,
      Object context,
      boolean hidden,
      Findings findings) {

    static Subject of(ModuleCall<?, ?> call, Object others, Findings findings) {
      return new Subject(
          call.module(),
          call.spec(),
          call.footprint(),
          List.of(call.environment(), others),
          call.noLog(),
          findings);
    }

    Subject with(Record other) {
      return new Subject(module, other, footprint, context, hidden, findings);
    }
  }

  Declarations(Redaction redaction) {
    this.redaction = redaction;
  }

  Declaration of(Subject call) {
    return of(call, hasSecret(call), USUAL_UMASK);
  }

  boolean hasSecret(Subject call) {
    return call.hidden() || Digests.hasSecret(List.of(call.spec(), call.context()), redaction);
  }

  /** Returns the declaration as a record has it: another run may have known other secrets. */
  Declaration asIn(ApplyHistory record, Subject call) {
    Declaration now = asIn(record, call, USUAL_UMASK);
    if (record.contains(now) || !record.hasOtherOfThing(now) || !hasUnusedModes(call)) {
      return now;
    }
    // A record of 0.7.0 has the modes of the clone that was applied.
    return IntStream.of(0002, 0007, 0027, 0077)
        .mapToObj(umask -> asIn(record, call, umask))
        .filter(record::contains)
        .findFirst()
        .orElse(now);
  }

  private Declaration asIn(ApplyHistory record, Subject call, int umask) {
    Declaration plain = of(call, false, umask);
    if (record.contains(plain) || !(record.hasSlowDigestNear(plain) || hasSecret(call))) {
      return plain;
    }
    return of(call, true, umask);
  }

  private static boolean usesModes(Subject call) {
    return call.spec() instanceof FileSource.ModeUser own && own.usesSourceModes();
  }

  private static boolean hasUnusedModes(Subject call) {
    return !usesModes(call) && SOURCE_MODE.matcher(Canonical.text(call.spec())).find();
  }

  /** Returns a canonical text as it would be for a clone with that umask. */
  private static String withUmask(String text, int umask) {
    return SOURCE_MODE
        .matcher(text)
        .replaceAll(found -> {
          String bits =
              "" + (((Integer.parseInt(found.group(1)) & 0100) == 0 ? 0666 : 0777) & ~umask);
          return ",FileMode(" + bits.length() + ":" + bits + "))";
        });
  }

  private Declaration of(Subject call, boolean secret, int umask) {
    String module = call.module().name();
    String salt = module + call.footprint().paths().stream().map(PathUse::path).toList();
    UnaryOperator<String> hash = secret ? text -> digests.slow(text, salt) : Digests::fast;
    Object definition = call.module() instanceof ManagedPart.Definition own ? own.definition() : "";
    String text = Canonical.text(List.of(module, definition, call.spec(), call.context()));
    String digest =
        hash.apply(usesModes(call) || !text.contains(",FileMode(") ? text : withUmask(text, umask));
    List<ManagedPart> parts =
        call.spec() instanceof ManagedPart.Source own ? own.managed() : List.of();
    List<Claim> claims = new ArrayList<>();
    Map<String, String> found = new TreeMap<>();
    for (ManagedPart part : parts) {
      claims.add(
          call.hidden() && !part.part().isEmpty()
              ? unnamed(thing(part.thing(), true), digest)
              : new Claim(
                  thing(part.thing(), call.hidden()),
                  part(part.part()),
                  "",
                  part.exact() ? Claim.Extent.EXACT : Claim.Extent.INEXACT));
    }
    for (ResourceUse use : call.footprint().resources()) {
      if (use.manages()) {
        String thing = thing(use.resource(), call.hidden());
        if (parts.isEmpty()) {
          // Many tasks share what a host has only once, such as its package lists.
          String value =
              COMPARABLE.contains(use.resource().kind())
                      || (use.resource().name().isEmpty() && use.settings().isEmpty())
                  ? Digests.fast(use.access() + Canonical.text(use.settings()))
                  : "";
          claims.add(new Claim(thing, "", value, Claim.Extent.EXACT));
        }
        Object state = call.findings().resources().get(use.resource());
        if (state != null) {
          found.put(Declaration.RESOURCE + thing, hash.apply(Canonical.text(state)));
        }
      }
    }
    boolean namesParts = !claims.isEmpty();
    for (PathUse use : call.footprint().paths()) {
      Findings.Entry entry = call.findings().paths().get(use.path());
      if (manages(use, entry)) {
        String thing = Claim.FILE + redaction.applyKnown(use.path().value());
        addClaims(use, thing, claims);
        if (use.access() == PathUse.Access.EDITS
            && parts.stream().noneMatch(part -> part.thing().kind().equals(ManagedPart.FILE))) {
          Claim edit = unnamed(thing, digest);
          claims.add(namesParts ? new Claim(thing, edit.part(), "", Claim.Extent.EXACT) : edit);
        }
        if (entry != null) {
          addFindings(use, thing, entry, hash, found);
        }
      }
    }
    if (claims.isEmpty()) {
      // Any other call of the module may manage the same thing.
      claims.add(unnamed("module:" + module, digest));
    }
    return new Declaration(digest, claims, found);
  }

  /** The destination of a file may turn out to be the directory that receives it. */
  private static boolean manages(PathUse use, Findings.@Nullable Entry entry) {
    return switch (use.access()) {
      case NEEDS, READS, AFFECTS -> false;
      case WRITES, CREATES ->
          use.tree() || entry == null || entry.type() != Findings.Type.DIRECTORY;
      case EDITS, DIRECTORY, LINK, REMOVES, ADJUSTS -> true;
    };
  }

  private void addClaims(PathUse use, String thing, List<Claim> claims) {
    if (use.access() == PathUse.Access.REMOVES) {
      claims.add(new Claim(thing, Claim.PRESENCE, "absent", Claim.Extent.TREE));
      return;
    }
    Claim.Extent extent = use.tree() ? Claim.Extent.TREE : Claim.Extent.EXACT;
    boolean writes = use.access() == PathUse.Access.WRITES;
    claims.add(new Claim(thing, Claim.PRESENCE, "present", writes ? extent : Claim.Extent.EXACT));
    if (writes || use.access() == PathUse.Access.LINK) {
      claims.add(new Claim(thing, part(ManagedPart.CONTENT), "", extent));
    }
    if (use.access() == PathUse.Access.CREATES) {
      claims.add(new Claim(thing, initialContent(), "", extent));
    }
    if (use.access() == PathUse.Access.ADJUSTS && use.permissions().isEmpty()) {
      claims.add(new Claim(thing, "metadata/", "", extent));
    }
    for (PathUse.Permission permission : new TreeSet<>(use.permissions())) {
      String name =
          switch (permission) {
            case MODE, PART_OF_MODE -> "mode/";
            case OWNER -> "owner/";
            case GROUP -> "group/";
          };
      claims.add(new Claim(thing, name, "", extent));
    }
  }

  private static void addFindings(
      PathUse use,
      String thing,
      Findings.Entry entry,
      UnaryOperator<String> hash,
      Map<String, String> found) {
    found.put(Declaration.TYPE + thing, entry.type().name());
    if (!use.permissions().isEmpty()) {
      found.put(Declaration.PERMISSIONS + thing, Digests.fast(Canonical.text(entry.permissions())));
    }
    switch (use.access()) {
      case WRITES ->
          found.put(Declaration.WRITTEN + thing, hash.apply(Canonical.text(entry.content())));
      case EDITS ->
          found.put(Declaration.EDITED + thing, hash.apply(Canonical.text(entry.content())));
      case LINK ->
          found.put(Declaration.RESOURCE + thing, hash.apply(Canonical.text(entry.content())));
      default -> {}
    }
  }

  private Claim unnamed(String thing, String digest) {
    return new Claim(thing, part(ManagedPart.CONTENT + "/" + digest), "", Claim.Extent.INEXACT);
  }

  /** Other names than those of accounts, packages and units can hold credentials, as a URL does. */
  private String thing(Resource resource, boolean hidden) {
    String kind = resource.kind();
    String name = redaction.applyKnown(resource.name());
    boolean isPlain =
        COMPARABLE.contains(kind)
            || List.of(ManagedPart.FILE, Resource.USER, Resource.GROUP).contains(kind);
    return kind
        + ":"
        + (!isPlain && hidden && name.contains("://") ? digests.slow(name, kind) : name);
  }

  /** Returns the name of a note's thing. It can be a whole line, with a secret in it. */
  String key(Subject call, Creation thing) {
    String name = call.module().name() + redaction.applyKnown(thing.identity());
    return call.hidden() ? digests.slow(name, "made") : Digests.fast(name);
  }

  /** Returns the part of a file that a task manages which only creates it. */
  String initialContent() {
    return part(ManagedPart.CONTENT + "/initial");
  }

  /** Keeps the first name readable. The others can be whole lines. */
  private String part(String names) {
    StringBuilder part = new StringBuilder();
    if (!names.isEmpty()) {
      for (String name : redaction.applyKnown(names).split("/", -1)) {
        part.append(part.isEmpty() ? name : Digests.fast(name).substring(0, 10)).append('/');
      }
    }
    return part.toString();
  }

  /** The digest is short, so that a password among the arguments cannot be found by it. */
  static Declaration ofHandler(Task handler) {
    String digest =
        "h" + Digests.fast(handler.module() + Canonical.text(handler.args())).substring(0, 5);
    return new Declaration(
        digest, List.of(new Claim("handler:" + digest, "", "", Claim.Extent.EXACT)), Map.of());
  }

  static Declaration ofDue(String task) {
    String digest = "d" + Digests.fast(task).substring(0, 11);
    return new Declaration(
        digest, List.of(new Claim("due:" + digest, "", "", Claim.Extent.EXACT)), Map.of());
  }

  /** Returns a declaration for each rendered value of a handler that is known. */
  static List<Declaration> ofRendered(Task handler, List<?> values) {
    List<Declaration> known = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      if (!(values.get(i) instanceof Value.Unknown)) {
        String thing = "handler:" + ofHandler(handler).digest() + "." + i;
        String digest = "r" + Digests.fast(thing + Canonical.text(values.get(i))).substring(0, 5);
        known.add(
            new Declaration(
                digest, List.of(new Claim(thing, digest + "/", "", Claim.Extent.EXACT)), Map.of()));
      }
    }
    return known;
  }
}
