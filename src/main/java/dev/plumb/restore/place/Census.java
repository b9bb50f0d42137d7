package dev.plumb.restore.place;

import dev.plumb.module.Resource;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.restore.FileState;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Thing;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a host has in some places.
 *
 * @param problems the places that could not be read, each with the reason
 * @param missing the places that the host lacks
 * @param present the places that the host has
 * @param packaged the paths of packages in the places, and their units
 */
public record Census(
    List<Addition> entries,
    List<String> problems,
    List<Missing> missing,
    Places present,
    Set<String> packaged) {

  private static final ShellScript LIST = ShellScript.of(Census.class, "list-directory.sh");
  private static final ShellScript PACKAGED = ShellScript.of(Census.class, "packaged-paths.sh");
  private static final ShellScript ACCESS = ShellScript.of(Census.class, "access.sh");
  private static final String SYSTEMD = "/etc/systemd/";
  private static final String LINK = "> .";
  private static final String UNITS = "/lib/systemd/system/";

  /** The copies that package managers and {@code backup: true} leave beside a file. */
  private static final Pattern COPY =
      Pattern.compile(
          "\\.((dpkg|ucf)-(old|new|dist|bak)|rpm(new|save|orig)|apk-new|pac(new|save)|\\d{8}T\\d{6}Z\\.\\w+~|\\d+\\.\\d{4}-[\\d-]+@[\\d:]+~)$");

  /**
   * How plumb logs in.
   *
   * @param key in Base64; an empty string for a login without a key, and empty if that is not known
   */
  public record LoginAccount(String user, List<String> groups, Optional<String> key) {

    /** Prints what the constructor needs. It must run as the login user. */
    public static final Probe<String> PROBE =
        Probe.output(Command.shell("# name the login\nid -un && id -Gn 2>/dev/null; true"));

    public static LoginAccount of(String output, Optional<String> key) {
      List<String> lines = (output + "\n \n").lines().toList();
      return new LoginAccount(lines.get(0), List.of(lines.get(1).split(" ")), key);
    }
  }

  /** A place that a host lacks. */
  public record Missing(Kind kind, String name) {
    /** What a place can name. */
    public enum Kind {
      DIRECTORY,
      GROUP,
      USER
    }

    /** Returns whether it is one of the usual places, which not each host has. */
    public boolean isUsual() {
      return switch (kind) {
        case DIRECTORY -> Places.USUAL.directories().contains(name);
        case GROUP -> Places.USUAL.groups().contains(name);
        case USER -> false;
      };
    }

    public String describe() {
      return "the " + kind.name().toLowerCase(Locale.ROOT) + " " + name;
    }
  }

  /** The answers of a host. */
  public record Replies(
      Places places, List<Reading<String>> directories, Reading<String> packaged, String access) {}

  /**
   * @param becomesRoot whether the login needs sudo or the like
   */
  public static Probe<Replies> probe(Places places, boolean becomesRoot) {
    List<String> wanted = new ArrayList<>();
    places.groups().forEach(group -> wanted.add("group:" + group));
    places.authorizedKeys().forEach(user -> wanted.add("keys:" + user));
    places.crontabs().forEach(user -> wanted.add("crontab:" + user));
    if (places.accounts()) {
      wanted.add("accounts");
    }
    if (becomesRoot && places.directories().contains("/etc/sudoers.d")) {
      wanted.add("sudo");
    }
    // Packages may list a directory below /usr without that.
    String parts =
        places.directories().stream()
            .flatMap(path ->
                Stream.concat(
                    Stream.of(path.replaceFirst("^/usr/", "/") + "/"),
                    Stream.of(UNITS).filter(_ -> path.startsWith(SYSTEMD))))
            .collect(Collectors.joining("\n"));
    return Probe.combine(
        Probe.all(
            places.directories().stream()
                .map(path -> part(LIST.command(path).inEnglish()))
                .toList()),
        parts.isEmpty() ? Probe.constant(Reading.of("")) : part(PACKAGED.command(parts)),
        part(ACCESS.command(wanted.toArray(String[]::new)).inEnglish()).flatMap(reading -> reading),
        (directories, packaged, access) -> new Replies(places, directories, packaged, access));
  }

  /** One place that cannot be read must not hide the others. */
  private static Probe<Reading<String>> part(Command question) {
    return Probe.of(
        question,
        answer ->
            Reading.of(
                answer.succeeded()
                    ? Reading.of(answer.stdout().text())
                    : Reading.<String>unreadable(answer.err().strip())));
  }

  public static Census of(Replies answers, LoginAccount login) {
    AccessLists access = new AccessLists(answers.access(), answers.places(), login);
    List<Addition> entries = new ArrayList<>();
    List<String> problems = new ArrayList<>(access.problems());
    List<String> present = new ArrayList<>();
    List<Missing> missing = new ArrayList<>(access.missing().toList());
    Set<String> packaged = new HashSet<>();
    switch (answers.packaged()) {
      case Reading.Unreadable<String>(String why) ->
          problems.add("the files of packages cannot be listed: " + why);
      case Reading.Observed<String>(String paths) -> {
        paths
            .lines()
            .forEach(path ->
                packaged.addAll(List.of(path, "/usr" + path, path.replaceFirst("^/usr/", "/"))));
        for (int i = 0; i < answers.directories().size(); i++) {
          String directory = answers.places().directories().get(i);
          switch (answers.directories().get(i)) {
            case Reading.Unreadable<String>(String why) ->
                problems.add(directory + " cannot be listed: " + why);
            case Reading.Observed<String>(String listing) when listing.isEmpty() ->
                missing.add(new Missing(Missing.Kind.DIRECTORY, directory));
            case Reading.Observed<String>(String listing) -> {
              List<String> records = List.of(listing.split("//\n"));
              if (Places.isSystemDirectory(records.getFirst())) {
                problems.add(directory + " leads to the system directory " + records.getFirst());
              } else {
                present.add(directory);
                Map<String, String> targets = targets(records);
                records.stream()
                    .skip(1)
                    .filter(each -> !each.startsWith(LINK))
                    .map(each ->
                        entry(each, directory, records.getFirst(), targets, packaged, access))
                    .forEach(entries::add);
              }
            }
          }
        }
      }
    }
    entries.sort(Comparator.comparing(each -> each.thing().file()));
    entries.addAll(access.entries());
    Set<String> seen = new HashSet<>();
    entries.removeIf(each -> !seen.add(each.ids().getFirst()));
    return new Census(entries, problems, missing, access.present(present), packaged);
  }

  /** Returns the targets of links as they are written, by the path below the place. */
  private static Map<String, String> targets(List<String> records) {
    return records.stream()
        .filter(each -> each.startsWith(LINK))
        .map(each -> each.substring(LINK.length()).split("//", 2))
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (one, _) -> one));
  }

  /**
   * @param physical the directory without links, under which a task or a package may name it
   */
  private static Addition entry(
      String record,
      String directory,
      String physical,
      Map<String, String> targets,
      Set<String> packaged,
      AccessLists access) {
    int at = record.indexOf(" ./");
    String[] fields = record.substring(0, at).split(" ", 4);
    String below = record.substring(at + 2);
    String path = directory + below;
    int mode = Integer.parseInt(fields[0], 16);
    String type = new FileState(mode, "", "", "", "").type();
    List<String> names =
        Stream.of(path, physical + below)
            .flatMap(name -> Stream.of(name, COPY.matcher(name).replaceFirst("")))
            .distinct()
            .toList();
    // systemctl makes the links there, and their directories.
    boolean isKnown =
        names.stream().anyMatch(packaged::contains)
            || (path.startsWith(SYSTEMD) && !type.equals("file"));
    return new Addition(
        new Thing(
            "",
            Thing.PATH,
            path,
            path,
            List.of(),
            type.equals(PathThings.DIRECTORY) ? type : type.split(" ", 2)[0] + " .",
            ""),
        names.stream().filter(name -> !name.endsWith("/..")).map(PathThings::id).toList(),
        "",
        directory,
        path,
        fields[3],
        access.age(fields[1]),
        isKnown ? Addition.Need.KNOWN : access.needOfRules(path),
        type.equals("file") ? Long.parseLong(fields[2]) : 0,
        targets.containsKey(below) ? PathThings.target(path, targets.get(below)) : "",
        type.equals("file") && (mode & 04) == 0);
  }

  /** Returns the states of the unit of a file, unless a package has a unit of that name too. */
  public List<Thing> statesOfUnit(Thing file) {
    String unit = RemotePath.of(file.file()).name();
    boolean isOwnUnit =
        file.file().equals(SYSTEMD + "system/" + unit)
            && unit.matches("[\\w.-]+\\.(service|timer|socket|path)")
            && !packaged.contains(UNITS + unit);
    return Stream.of(Resource.RUNNING_SERVICE, Resource.ENABLED_SERVICE)
        .filter(_ -> isOwnUnit)
        .map(kind ->
            new Thing("service", kind, unit, "", List.of(unit, "system"), Thing.PRESENT, ""))
        .toList();
  }
}
