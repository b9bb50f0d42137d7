package dev.plumb.builtin.disk;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The size of a logical volume: {@code 10g}, {@code +100%FREE}.
 *
 * @param sign {@code +} or {@code -} for a change of the size, else empty
 * @param unit a letter, or {@code %VG}, {@code %PVS} or {@code %FREE}
 */
record VolumeSize(String sign, BigDecimal number, String unit) {

  private static final Pattern SIZE =
      Pattern.compile(
          "([+-]?)(\\d{1,15}(?:\\.\\d+)?)(%(?:VG|PVS|FREE)|[bskmgtpe])?", Pattern.CASE_INSENSITIVE);

  public static VolumeSize of(String text) {
    Matcher size = SIZE.matcher(text.strip());
    if (!size.matches() || size.group(2).matches("[0.]+")) {
      throw new IllegalArgumentException(
          "must be a size such as 512m, 10g, 50%VG or +100%FREE, but was \"" + text + "\"");
    }
    String unit = size.group(3) == null ? "m" : size.group(3);
    BigDecimal number = new BigDecimal(size.group(2));
    if (unit.startsWith("%") && number.compareTo(BigDecimal.valueOf(100)) > 0) {
      throw new IllegalArgumentException("must be at most 100 %, but was \"" + text + "\"");
    }
    return new VolumeSize(
        size.group(1),
        number,
        unit.startsWith("%") ? unit.toUpperCase(Locale.ROOT) : unit.toLowerCase(Locale.ROOT));
  }

  String text() {
    return sign + number.toPlainString() + unit;
  }

  /** The option of lvcreate and lvextend. */
  String[] option() {
    return new String[] {unit.startsWith("%") ? "-l" : "-L", text()};
  }

  VolumeSize unsigned() {
    return new VolumeSize("", number, unit);
  }

  /** Whether the volume takes no space of the group: it belongs to a thin pool. */
  boolean isThin(LvolModule.Spec spec) {
    return spec.thinpool().isPresent() && spec.lv().isPresent();
  }

  /** The size without its sign, in whole extents as LVM rounds it. */
  long bytes(Lvm.Group group) {
    if (unit.startsWith("%")) {
      long whole = unit.equals("%FREE") ? group.free() : group.size();
      long bytes =
          number
              .multiply(BigDecimal.valueOf(whole))
              .divide(BigDecimal.valueOf(100), RoundingMode.DOWN)
              .longValue();
      return bytes - bytes % Math.max(1, group.extent());
    }
    int power = "bkmgtpe".indexOf(unit);
    long bytes =
        number
            .multiply(BigDecimal.valueOf(unit.equals("s") ? 512 : 1L << (10 * power)))
            .setScale(0, RoundingMode.UP)
            .longValue();
    long extent = Math.max(1, group.extent());
    return (bytes + extent - 1) / extent * extent;
  }

  /** The size that a volume of {@code now} bytes is to have. */
  long wanted(Lvm.Group group, long now) {
    return switch (sign) {
      case "+" -> now + bytes(group);
      case "-" -> now - bytes(group);
      // An existing volume has a part of what was free when it was created.
      default -> unit.equals("%FREE") ? now : bytes(group);
    };
  }
}
