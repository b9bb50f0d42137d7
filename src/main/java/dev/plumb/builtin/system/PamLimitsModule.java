package dev.plumb.builtin.system;

import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.host.files.FileOptions;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TextFile;
import dev.plumb.host.files.TextFileModule;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.module.Arg;
import dev.plumb.module.ManagedPart;
import dev.plumb.module.ModuleInfo;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Sets a resource limit of users in the configuration of pam_limits. */
public final class PamLimitsModule implements TextFileModule<PamLimitsModule.Spec> {

  private static final Pattern VALUE = Pattern.compile("-?\\d+|unlimited|infinity");

  /** limits.conf(5). */
  private static final Set<String> ITEMS =
      Set.of(
          "core",
          "data",
          "fsize",
          "memlock",
          "nofile",
          "rss",
          "stack",
          "cpu",
          "nproc",
          "as",
          "maxlogins",
          "maxsyslogins",
          "nonewprivs",
          "priority",
          "locks",
          "sigpending",
          "msgqueue",
          "nice",
          "rtprio",
          "chroot");

  record Spec(
      @Arg(doc = "A user, a group with @, or * for all.", example = "'@students'") String domain,
      @Arg(doc = "The type of the limit: hard, soft, or - for both.", example = "soft")
          String limitType,
      @Arg(doc = "The resource.", example = "nofile") String limitItem,
      @Arg(doc = "The limit: a number, unlimited or infinity.", example = "65536") String value,
      @Arg(doc = "Whether a greater limit is kept.") boolean useMax,
      @Arg(doc = "Whether a smaller limit is kept.") boolean useMin,
      @Arg(doc = "A comment for a line that is written.", example = "build jobs")
          Optional<String> comment,
      @Arg(
              doc = "The file.",
              example = "/etc/security/limits.d/build.conf",
              defaultValue = "/etc/security/limits.conf")
          RemotePath dest,
      WriteOptions write)
      implements ManagedPart.Source {

    Spec {
      if (!limitType.matches("hard|soft|-")) {
        throw new IllegalArgumentException("must have the \"limit_type\" hard, soft or -");
      }
      if (!ITEMS.contains(limitItem)) {
        throw new IllegalArgumentException(
            "must have a \"limit_item\" of limits.conf(5), such as %s, but was given \"%s\""
                .formatted(DidYouMean.nearest(limitItem, ITEMS).orElse("nofile"), limitItem));
      }
      if (!VALUE.matcher(value).matches()) {
        throw new IllegalArgumentException(
            "must have a number, unlimited or infinity as \"value\", but was given \""
                + value
                + "\"");
      }
      if (domain.matches("(?s).*[\\s#].*") || comment.orElse("").contains("\n")) {
        throw new IllegalArgumentException(
            "must have a \"domain\" without spaces, and a \"comment\" of one line");
      }
      if (useMax && useMin) {
        throw new IllegalArgumentException("must have \"use_max\" or \"use_min\", not both");
      }
    }

    /** Returns the limit that replaces another one. */
    String over(String old) {
      boolean keeps =
          (useMax && number(old) > number(value)) || (useMin && number(old) < number(value));
      return keeps ? old : value;
    }

    /** Only of these two resources, -1 is a number. */
    private long number(String limit) {
      boolean unlimited = limit.equals("-1") && !limitItem.matches("nice|priority");
      return limit.matches("-?\\d+") && !unlimited ? Long.parseLong(limit) : Long.MAX_VALUE;
    }

    @Override
    public List<ManagedPart> managed() {
      return List.of(ManagedPart.inFile(dest, "limit", domain, limitType, limitItem));
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "pam_limits",
        Spec.class,
        "Sets a resource limit of users, for sessions that begin after the change.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public FileOptions options(Spec spec) {
    return new FileOptions(
        spec.dest(), Permissions.NONE, spec.write(), Optional.empty(), true, true);
  }

  @Override
  public boolean acceptsMissingFile(Spec spec) {
    return false;
  }

  @Override
  public String edit(Spec spec, String text) {
    List<String> lines = new ArrayList<>(text.lines().toList());
    List<Integer> known = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String[] fields = fields(lines.get(i));
      if (fields.length == 4
          && fields[0].equals(spec.domain())
          && fields[1].equals(spec.limitType())
          && fields[2].equals(spec.limitItem())) {
        known.add(i);
      }
    }
    List<Integer> wrong =
        known.stream()
            .filter(i -> {
              String now = fields(lines.get(i))[3];
              return !now.equals(spec.over(now));
            })
            .toList();
    if (known.isEmpty()) {
      lines.add(line(spec, ""));
    } else if (wrong.isEmpty()) {
      return text;
    }
    wrong.forEach(i -> lines.set(i, line(spec, lines.get(i).replaceFirst("[^#]*", ""))));
    return String.join("\n", lines) + "\n";
  }

  @Override
  public String message(Spec spec, TextFile before, TextFile after) {
    return line(spec, "") + "\n";
  }

  private static String[] fields(String line) {
    return line.replaceFirst("#.*", "").strip().split("\\s+");
  }

  /**
   * @param comment that of the old line, which stays unless the task has one
   */
  private static String line(Spec spec, String comment) {
    String text = spec.comment().map(own -> "#" + own).orElse(comment);
    return String.join("\t", spec.domain(), spec.limitType(), spec.limitItem(), spec.value())
        + (text.isEmpty() ? "" : "\t" + text);
  }
}
