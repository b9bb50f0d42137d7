package dev.plumb.host.systemd;

/**
 * Finds changes that systemd has not loaded, although it reports {@code NeedDaemonReload=no}. It
 * only compares files that it knows: not the first drop-in of a unit, a file that overrides that of
 * a package, or the input of a generator.
 */
public final class DaemonReload {

  // Each reload writes one of these. A reload does not help against a time in the future.
  private static final String NEWER =
      """
      loaded=/run/systemd/systemd-units-load
      [ -e $loaded ] || loaded=/run/systemd/generator
      for f in FILES; do
        if [ -e $loaded ] && [ "$f" -nt $loaded ] && [ ! "$f" -nt /proc/self/. ]; then echo NeedDaemonReload=yes; fi
      done
      """;

  /** Shell text that prints {@code NeedDaemonReload=yes} for the unit {@code $unit}, or nothing. */
  public static final String OF_UNIT =
      NEWER.replace(
          "FILES",
          """
          /etc/systemd/system/"$unit" /etc/systemd/system/"$unit".d /run/systemd/system/"$unit".d \
          /lib/systemd/system/"$unit".d /etc/systemd/system/"${unit%@*}@.${unit##*.}".d\
          """);

  /** The same for all units. */
  public static final String OF_ALL =
      NEWER.replace(
          "FILES",
          """
          /etc/systemd/system/* /run/systemd/system/* /lib/systemd/system/*.d /etc/systemd/system.conf* \
          /etc/fstab /etc/crypttab /etc/init.d /etc/containers/systemd\
          """);

  private DaemonReload() {}
}
