package dev.plumb.module.internal;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Names the package of a program that a host lacks, or has only as a part of BusyBox. */
public final class MissingPackages {

  private static final Pattern PROGRAM =
      Pattern.compile("multi-call binary\\.\\s+Usage: (\\w+)|([\\w-]+): (?:command )?not found");

  /** By a pattern of the programs. */
  private static final Map<String, String> PACKAGES =
      Map.ofEntries(
          Map.entry(
              "(user|group)(add|mod|del)|gpasswd|chage|chpasswd", "shadow (passwd on Debian)"),
          Map.entry("getent", "musl-utils (libc-bin on Debian)"),
          Map.entry("[gs]etfacl", "acl"),
          Map.entry("diff", "diffutils"),
          Map.entry("find|xargs", "findutils"),
          Map.entry(
              "(md5|sha\\d+)sum|stat|rm|cp|mv|ln|ls|date|touch|sort|df|du|timeout|mktemp|readlink",
              "coreutils"),
          Map.entry("ip|ss", "iproute2"),
          Map.entry("sysctl|ps", "procps"),
          Map.entry("u?mount|findmnt|blkid|swapon|setsid|runuser", "util-linux"),
          Map.entry("ssh-keygen", "openssh (openssh-client on Debian)"),
          Map.entry("[gs]etcap", "libcap (libcap2-bin on Debian)"),
          Map.entry("(ls|ch)attr", "e2fsprogs"),
          Map.entry("modprobe", "kmod"),
          Map.entry("psql|pg_dump", "postgresql (postgresql-client on Debian)"),
          Map.entry("mysql|mysqldump", "mariadb (mariadb-client on Debian)"),
          Map.entry("xz", "xz (xz-utils on Debian)"));

  private static final List<String> OWN_PACKAGE =
      List.of(
          "grep",
          "sed",
          "tar",
          "gzip",
          "bzip2",
          "zstd",
          "zip",
          "unzip",
          "patch",
          "wget",
          "openssl",
          "hostname");

  /** The programs beyond a host's minimum that steps run although no probe has run them. */
  public static final List<String> OF_STEPS =
      List.of(
          "bzip2 chage chattr chpasswd gpasswd groupadd groupdel groupmod gzip hostname modprobe openssl setcap ssh-keygen sysctl tar unzip useradd userdel usermod xz zip zstd"
              .split(" "));

  private MissingPackages() {}

  /**
   * Returns a line of advice for the errors of a command, with a line break before it, or nothing.
   */
  public static String advice(String errors) {
    return PROGRAM
        .matcher(errors)
        .results()
        .map(found ->
            found.group(1) == null
                ? adviceFor(found.group(2))
                : advice(found.group(1), "BusyBox has only a part of"))
        .filter(line -> !line.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** Returns a line of advice for a missing program, with a line break before it. */
  public static String adviceFor(String program) {
    return advice(program, "The host lacks");
  }

  private static String advice(String program, String cause) {
    String name =
        PACKAGES.entrySet().stream()
            .filter(entry -> program.matches(entry.getKey()))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(OWN_PACKAGE.contains(program) ? program : "");
    return name.isEmpty() ? "" : "\n%s %s. Install the package %s.".formatted(cause, program, name);
  }
}
