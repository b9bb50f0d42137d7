package dev.plumb.restore.place;

import dev.plumb.module.Resource;
import dev.plumb.restore.Thing;
import dev.plumb.restore.Words;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the output of access.sh: accounts, members of groups, keys and crontabs. */
final class AccessLists {

  private static final Pattern KEY =
      Pattern.compile(
          "(?:^|.*\\s)((?:ssh|ecdsa|sk-ssh|sk-ecdsa|rsa-sha2|webauthn-sk)-\\S+)\\s+([\\w+/]+=*)(?:\\s+(.*))?");
  private static final Pattern MARKER = Pattern.compile("#(?:plumb|Ansible): (.*)");
  private static final Pattern VARIABLE = Pattern.compile("\\s*(\\w+)\\s*=.*");

  /** The jobs with which cron's packages run the directories in /etc. */
  private static final Pattern STOCK_JOB =
      Pattern.compile(
          "[\\d*\\s]+root\\s+(test -x /usr/sbin/anacron \\|\\| [({] )?(cd / && )?run-parts (--report )?/etc/cron\\.(hourly|daily|weekly|monthly|yearly)(; }| \\))?\\s*");

  private static final String ROOT = "root";

  private record Section(String kind, String time, String name, List<String> lines) {

    String user() {
      return name.split(":", 2)[0];
    }

    String file() {
      return RemotePath.of(name.split(":", 2)[1]).value();
    }
  }

  private final List<Section> sections = new ArrayList<>();
  private final Places places;
  private final Census.LoginAccount login;
  private final long now;
  private final Map<String, List<String>> rulesByFile = new HashMap<>();

  AccessLists(String output, Places places, Census.LoginAccount login) {
    this.places = places;
    this.login = login;
    for (String line : output.split("\n")) {
      String[] words = line.split(" ", 3);
      if (line.startsWith(" ")) {
        sections.getLast().lines().add(line.substring(1));
      } else if (words.length == 3) {
        sections.add(new Section(words[0], words[1], words[2], new ArrayList<>()));
      }
    }
    now = Long.parseLong(sections.getFirst().time());
    of("sudo").forEach(file -> rulesByFile.put(file.name(), file.lines()));
  }

  private Stream<Section> of(String kind) {
    return sections.stream().filter(each -> each.kind().equals(kind));
  }

  Duration age(String time) {
    return Duration.ofSeconds(now - Long.parseLong(time));
  }

  List<String> problems() {
    return of("problem").map(Section::name).distinct().toList();
  }

  /** Returns the named groups and users that the host lacks. */
  Stream<Census.Missing> missing() {
    return Stream.concat(
        of("no-group").map(each -> new Census.Missing(Census.Missing.Kind.GROUP, each.name())),
        of("no-user").map(each -> new Census.Missing(Census.Missing.Kind.USER, each.name())));
  }

  Places present(List<String> directories) {
    return new Places(
        directories,
        of("group")
            .map(Section::user)
            .filter(group ->
                of("accounts")
                    .flatMap(all -> all.lines().stream())
                    .noneMatch(line -> line.startsWith(group + ":")))
            .toList(),
        places.authorizedKeys(),
        places.crontabs(),
        places.accounts(),
        List.of(),
        places.written());
  }

  /** A file of sudo with nothing but rules for the login is plumb's own. */
  Addition.Need needOfRules(String path) {
    List<String> rules =
        rulesByFile.getOrDefault(path, List.of()).stream()
            .map(String::strip)
            .filter(rule -> !rule.matches("|#(?!\\d|include).*"))
            .toList();
    if (rules.isEmpty() || login.user().equals(ROOT)) {
      return Addition.Need.NOTHING;
    }
    if (rules.stream()
        .allMatch(
            rule -> rule.matches("(Defaults:)?" + Pattern.quote(login.user()) + "\\s+[^,\\s].*"))) {
      return Addition.Need.KNOWN;
    }
    Set<String> own =
        Stream.concat(Stream.of(login.user()), login.groups().stream().map("%"::concat))
            .collect(Collectors.toCollection(HashSet::new));
    addAliases(own);
    return rules.stream().anyMatch(rule -> rule.matches("ALL\\s.*"))
            || rules.stream()
                .map(rule -> rule.startsWith("User_Alias") ? rule : rule.split("=", 2)[0])
                .flatMap(users -> Stream.of(users.split("[\\s,:=\"]+")))
                .anyMatch(own::contains)
        ? Addition.Need.SUDO_OF_LOGIN
        : Addition.Need.NOTHING;
  }

  /** Adds the aliases of sudo that include one of some names. */
  private void addAliases(Set<String> names) {
    List<List<String>> aliases =
        rulesByFile.values().stream()
            .flatMap(List::stream)
            .map(rule -> List.of(rule.strip().split("[\\s,:=\"]+")))
            .filter(words -> words.size() > 2 && words.getFirst().equals("User_Alias"))
            .toList();
    for (int depth = 0; depth < aliases.size(); depth++) {
      aliases.stream()
          .filter(words -> words.stream().anyMatch(names::contains))
          .forEach(words -> names.add(words.get(1)));
    }
  }

  List<Addition> entries() {
    List<Addition> all = new ArrayList<>();
    Section accounts = of("accounts").findFirst().orElseThrow();
    List<String[]> users =
        accounts.lines().stream()
            .map(line -> line.split(":", -1))
            .filter(fields -> fields.length > 3 && fields[2].matches("\\d{1,10}"))
            .toList();
    users.stream()
        .filter(user -> places.accounts() && isOfPerson(user))
        .forEach(user -> all.add(account(user, accounts)));
    of("group").forEach(group -> addMembers(group, users, all));
    Stream.concat(of("keys"), of("shared"))
        .forEach(file -> file.lines().forEach(line -> key(file, line).ifPresent(all::add)));
    of("crontab").forEach(table -> addJobs(table, all));
    of("table").forEach(table -> addSystemJobs(table, all));
    return all;
  }

  private boolean isOfPerson(String[] user) {
    long number = Long.parseLong(user[2]);
    return number == 0
        ? !user[0].equals(ROOT)
        : number >= limit("UID_MIN", 1000) && number <= limit("UID_MAX", 60_000);
  }

  private long limit(String name, long otherwise) {
    return of("limits")
        .flatMap(each -> each.lines().stream())
        .filter(line -> line.matches(name + "\\s+\\d{1,10}\\s*"))
        .findFirst()
        .map(line -> Long.valueOf(line.replaceAll("\\D", "")))
        .orElse(otherwise);
  }

  private Addition account(String[] user, Section accounts) {
    // userdel takes the processes of root for those of an account with its number.
    Thing thing =
        Thing.named("user", Resource.USER, user[0], true)
            .with(Thing.PRESENT, Long.parseLong(user[2]) == 0 ? Thing.SHARED_NUMBER : "");
    return new Addition(
        thing,
        List.of(thing.id()),
        "/etc/passwd",
        user[0] + ":",
        user[2],
        age(accounts.time()),
        needOfAccount(user[0]));
  }

  private Addition.Need needOfAccount(String user) {
    return user.equals(login.user()) ? Addition.Need.KNOWN : Addition.Need.NOTHING;
  }

  private void addMembers(Section group, List<String[]> users, List<Addition> all) {
    String[] fields = (group.name() + ":::").split(":", -1);
    Set<String> listed =
        Stream.of(fields[3].split(","))
            .filter(name -> !name.isEmpty())
            .collect(Collectors.toCollection(LinkedHashSet::new));
    Set<String> local =
        group.lines().stream()
            .flatMap(line -> Stream.of(line.substring(line.lastIndexOf(':') + 1).split(",")))
            .collect(Collectors.toSet());
    Stream<String> primary =
        users.stream()
            .filter(user -> user[3].equals(fields[2]) && !user[0].equals(fields[0]))
            .map(user -> user[0]);
    Stream.concat(listed.stream(), primary)
        .distinct()
        .forEach(user -> {
          Thing thing =
              new Thing(
                  "user",
                  Thing.MEMBERSHIP,
                  user + " in " + fields[0],
                  "",
                  List.of(user, fields[0]),
                  Thing.PRESENT,
                  "");
          boolean isPrimary = !listed.contains(user);
          all.add(
              new Addition(
                  thing,
                  isPrimary
                      ? List.of(thing.id(), Thing.named("user", Resource.USER, user, true).id())
                      : List.of(thing.id()),
                  "/etc/group",
                  thing.name(),
                  user,
                  age(group.time()),
                  user.equals(login.user()) || local.contains(user)
                      ? needOfAccount(user)
                      : isPrimary ? Addition.Need.PRIMARY_GROUP : Addition.Need.OTHER_SOURCE));
        });
  }

  private Optional<Addition> key(Section file, String line) {
    Matcher key = KEY.matcher(line.strip());
    if (line.strip().startsWith("#") || !key.matches()) {
      return Optional.empty();
    }
    String data = key.group(2);
    String name =
        key.group(3) == null
            ? "..." + data.substring(Math.max(0, data.length() - 12))
            : key.group(3);
    Thing thing =
        new Thing(
            "authorized_key",
            Addition.KEY,
            name,
            file.file(),
            List.of(key.group(1) + " " + data),
            line,
            Words.join(file.user(), "false"));
    return Optional.of(
        new Addition(
            thing,
            List.of(thing.id(), Thing.line(RemotePath.of(file.file()), line, "").id()),
            file.file(),
            data,
            file.user(),
            age(file.time()),
            needOfKey(file.kind().equals("shared") ? login.user() : file.user(), data, line)));
  }

  private Addition.Need needOfKey(String user, String data, String line) {
    if (!user.equals(login.user())) {
      return Addition.Need.NOTHING;
    }
    return login
        .key()
        .map(own ->
            own.equals(data) || (line.contains("cert-authority") && isCertificate(own))
                ? Addition.Need.KNOWN
                : Addition.Need.NOTHING)
        .orElse(Addition.Need.POSSIBLE_KEY);
  }

  private static boolean isCertificate(String key) {
    return Bytes.of(Base64.getDecoder().decode(key)).utf8().contains("-cert-v01@openssh.com");
  }

  private void addJobs(Section table, List<Addition> all) {
    // A task that names no user keeps the table of the one that it runs as.
    String owner = table.user().equals(ROOT) ? "" : table.user();
    String above = "";
    Set<String> names = new HashSet<>();
    for (String line : table.lines()) {
      Matcher marker = MARKER.matcher(above);
      Matcher variable = VARIABLE.matcher(line);
      boolean isVariable = variable.matches();
      boolean hasMarker = marker.matches();
      if (!line.isBlank() && !line.strip().startsWith("#")) {
        // The value of a variable can be a secret.
        Thing thing =
            new Thing(
                "cron",
                Thing.CRONTAB_LINE,
                (isVariable ? variable.group(1) + "=..." : line) + " of " + table.user(),
                "",
                List.of(owner, hasMarker ? above : "", line),
                Thing.PRESENT,
                "");
        List<String> ids =
            new ArrayList<>(
                List.of(
                    thing.id(),
                    Thing.named("", Thing.LINE, line, true).id(),
                    Thing.line(RemotePath.of(table.file()), line, "").id()));
        // A task keeps only the first entry of its name, and prefers plumb's marker.
        String name = isVariable ? variable.group(1) : hasMarker ? marker.group(1) : line;
        String preferred = "#plumb: " + name;
        boolean isJob =
            hasMarker && (above.equals(preferred) || !table.lines().contains(preferred));
        boolean isNamed = (isVariable || isJob) && names.add(isVariable + name);
        if (isNamed) {
          Stream.of(owner, "")
              .distinct()
              .forEach(user ->
                  ids.add(
                      new Thing(
                              "cron",
                              isVariable ? "cron variable" : "cron job",
                              "",
                              "",
                              List.of(user, name),
                              "",
                              "")
                          .id()));
        }
        all.add(
            new Addition(
                thing,
                ids,
                table.file(),
                isNamed ? name : line,
                table.user(),
                age(table.time()),
                Addition.Need.NOTHING));
      }
      above = line;
    }
  }

  private void addSystemJobs(Section table, List<Addition> all) {
    for (String line : table.lines()) {
      if (!line.matches("\\s*(#.*)?")
          && !VARIABLE.matcher(line).matches()
          && !STOCK_JOB.matcher(line).matches()) {
        Thing thing = Thing.line(RemotePath.of(table.file()), line, line);
        all.add(
            new Addition(
                thing,
                List.of(thing.id()),
                table.file(),
                line,
                table.user(),
                age(table.time()),
                Addition.Need.NOTHING));
      }
    }
  }
}
