package dev.plumb.restore.place;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.restore.Thing;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import dev.plumb.value.Wildcards;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Places in which all that no task declares is drift, as the variable names them.
 *
 * @param authorizedKeys users; a star stands for all, here and in {@code crontabs}
 * @param except patterns of what may stay
 * @param written where the variable is set
 */
public record Places(
    List<String> directories,
    List<String> groups,
    List<String> authorizedKeys,
    List<String> crontabs,
    boolean accounts,
    List<String> except,
    Place written) {

  public static final String VARIABLE = "plumb_exclusive";
  static final String ALL_USERS = "*";

  /** The places that grant access or run code on most hosts. */
  public static final Places USUAL =
      new Places(
          List.of(
              "/etc/sudoers.d",
              "/etc/ssh/sshd_config.d",
              "/etc/cron.d",
              "/etc/cron.hourly",
              "/etc/cron.daily",
              "/etc/cron.weekly",
              "/etc/cron.monthly",
              "/etc/cron.yearly",
              "/etc/profile.d",
              "/etc/systemd/system",
              "/etc/nginx/sites-enabled",
              "/etc/nginx/conf.d",
              "/etc/apache2/sites-enabled",
              "/etc/httpd/conf.d"),
          List.of("sudo", "wheel", "admin", "docker"),
          List.of(ALL_USERS),
          List.of(ALL_USERS, "/etc/crontab"),
          true,
          List.of(),
          Place.NONE);

  private static final List<String> KEYS =
      List.of("directories", "groups", "authorized_keys", "crontabs", "accounts", "except");

  /** They are full of what the system itself makes, and a host needs. */
  private static final Pattern SYSTEM_DIRECTORY =
      Pattern.compile(
          "/(bin|etc|home|lib|lib32|lib64|media|mnt|opt|root|run|sbin|srv|tmp|usr|var)?"
              + "|/(boot|dev|proc|sys|run/plumb|var/lib/(plumb|dpkg|rpm))(/.*)?"
              + "|/usr/(bin|include|lib|lib32|lib64|libexec|local|sbin|share)"
              + "|/var/(cache|lib|lock|log|run|spool|tmp)"
              + "|/var/lib/(apt|containerd|containers|docker|etcd|kubelet|mysql|pgsql|postgresql|private|systemd)(/.*)?"
              + "|/var/(log/journal|spool/cron|spool/cron/crontabs)|(/usr)?/lib/(modules|firmware)(/.*)?"
              + "|/etc/(alternatives|apt|default|network|pam\\.d|security|ssh|ssl|ssl/certs|ssl/private|systemd)"
              + "|/home/[^/]+|.*/\\.ssh");

  static boolean isSystemDirectory(String path) {
    return SYSTEM_DIRECTORY.matcher(path).matches();
  }

  /**
   * Reads the rendered variable.
   *
   * @throws BadInputException if it is invalid
   */
  public static Places read(Value value, Place written) {
    if (!(value instanceof Value.Entries entries)) {
      throw invalid(written, "must be a mapping with some of the keys " + String.join(", ", KEYS));
    }
    entries.map().keySet().stream()
        .filter(key -> !KEYS.contains(key))
        .findFirst()
        .ifPresent(key -> {
          throw invalid(
              written, "has no key \"%s\". Valid keys: %s".formatted(key, String.join(", ", KEYS)));
        });
    Function<String, List<String>> list =
        key -> texts(entries.get(key).orElse(Value.nothing()), key, written);
    String accounts =
        entries
            .get("accounts")
            .filter(each -> !(each instanceof Value.Null))
            .map(Value::toString)
            .orElse("false");
    if (!accounts.matches("(?i)true|yes|false|no")) {
      throw invalid(written, "needs true or false in \"accounts\"");
    }
    return new Places(
        list.apply("directories").stream().map(path -> directory(path, written)).toList(),
        list.apply("groups"),
        list.apply("authorized_keys"),
        list.apply("crontabs"),
        accounts.matches("(?i)true|yes"),
        list.apply("except"),
        written);
  }

  private static List<String> texts(Value value, String key, Place written) {
    List<Value> items =
        value instanceof Value.Items all
            ? all.list()
            : value instanceof Value.Null ? List.of() : List.of(value);
    if (items.stream()
        .anyMatch(
            item -> !(item instanceof Value.Text text) || !text.text().matches("\\P{Cntrl}+"))) {
      throw invalid(written, "needs a list of strings in \"" + key + "\"");
    }
    return items.stream().map(Value::toString).toList();
  }

  private static String directory(String path, Place written) {
    String normal;
    try {
      normal = RemotePath.of(path).value();
    } catch (IllegalArgumentException e) {
      throw invalid(written, "has a directory that " + e.getMessage());
    }
    if (isSystemDirectory(normal)) {
      throw invalid(
          written,
          "must not name the system directory %s: a prune would remove what the host needs. Name a directory such as /etc/sudoers.d"
              .formatted(normal));
    }
    if (Wildcards.areIn(normal)) {
      throw invalid(written, "needs directories without wildcards, but has " + normal);
    }
    return normal;
  }

  private static BadInputException invalid(Place written, String what) {
    return new BadInputException("Invalid variable", written, "\"" + VARIABLE + "\" " + what + ".");
  }

  /** Returns the places of both. */
  public Places and(Places other) {
    return new Places(
        both(directories, other.directories),
        both(groups, other.groups),
        both(authorizedKeys, other.authorizedKeys),
        both(crontabs, other.crontabs),
        accounts || other.accounts,
        both(except, other.except),
        written);
  }

  private static List<String> both(List<String> one, List<String> other) {
    return Stream.concat(one.stream(), other.stream()).distinct().toList();
  }

  /** Returns whether a pattern matches a name of a thing, its file, or a directory around it. */
  public boolean excepts(Addition addition) {
    Thing thing = addition.thing();
    return except.stream()
        .anyMatch(pattern ->
            thing.file().startsWith(pattern.endsWith("/") ? pattern : pattern + "/")
                || Stream.of(
                        thing.name(),
                        thing.describe(),
                        addition.kind() + " " + thing.name(),
                        thing.file(),
                        addition.text())
                    .anyMatch(name -> Wildcards.match(pattern, name)));
  }

  /** Returns the same places with other exceptions. */
  public Places excepting(List<String> patterns) {
    return new Places(
        directories, groups, authorizedKeys, crontabs, accounts, patterns, Place.NONE);
  }

  /**
   * Returns the variable in YAML.
   *
   * @param remarks by exception
   */
  public String asVariable(Map<String, String> remarks) {
    StringBuilder text = new StringBuilder(VARIABLE + ":\n");
    List<List<String>> lists = List.of(directories, groups, authorizedKeys, crontabs);
    for (int i = 0; i < lists.size(); i++) {
      if (!lists.get(i).isEmpty()) {
        text.append("  ")
            .append(KEYS.get(i))
            .append(": ")
            .append(asList(lists.get(i)))
            .append('\n');
      }
    }
    text.append("  accounts: ").append(accounts).append(except.isEmpty() ? "" : "\n  except:");
    for (String pattern : except) {
      String remark = remarks.getOrDefault(pattern, "").replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
      text.append("\n    - ")
          .append(quoted(pattern))
          .append(remark.isEmpty() ? "" : "  # " + remark);
    }
    return text.toString();
  }

  /** Returns strings as a list in YAML. */
  public static String asList(List<String> texts) {
    return texts.stream().map(Places::quoted).collect(Collectors.joining(", ", "[", "]"));
  }

  /** A question mark stands for what YAML or a template would read. */
  private static String quoted(String text) {
    return text.matches("[/a-z_][\\w/.@-]*") && !text.matches("yes|no|on|off|true|false|null")
        ? text
        : "'" + text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}{']|[<\\[](?=/?[#@])", "?") + "'";
  }
}
