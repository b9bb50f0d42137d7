package dev.plumb.report.terminal;

import dev.plumb.value.Digits;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names hosts on one line: {@code node0, node1} or {@code 12 hosts (web1-web9, db1 ...)}. */
public final class HostLabel {

  /** More hosts are counted, and consecutive ones are a range. */
  private static final int MAX_NAMED = 3;

  private static final int MAX_RANGES_WIDTH = 18;
  private static final Pattern NUMBER = Pattern.compile("\\d+");
  private static final Pattern NUMBERED = Pattern.compile("(.*?)(\\d{1,9})(\\D*)");

  private HostLabel() {}

  public static String of(List<HostName> hosts) {
    if (hosts.size() <= MAX_NAMED) {
      return hosts.isEmpty()
          ? "no host"
          : String.join(", ", hosts.stream().map(HostName::value).toList());
    }
    List<String> ranges = ranges(hosts);
    StringBuilder shown = new StringBuilder(ranges.getFirst());
    for (String range : ranges.subList(1, ranges.size())) {
      if (shown.length() + range.length() > MAX_RANGES_WIDTH) {
        shown.append(" ...");
        break;
      }
      shown.append(", ").append(range);
    }
    return hosts.size() + " hosts (" + shown + ")";
  }

  /** Names hosts by number: web2 before web10. */
  static String ofSorted(List<HostName> hosts) {
    return of(hosts.stream().sorted(Comparator.comparing(HostLabel::padded)).toList());
  }

  private static List<String> ranges(List<HostName> hosts) {
    List<String> ranges = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= hosts.size(); to++) {
      if (to < hosts.size() && successor(hosts.get(to - 1).value()).equals(hosts.get(to).value())) {
        continue;
      }
      if (to - from > MAX_NAMED) {
        ranges.add(hosts.get(from) + "-" + hosts.get(to - 1));
      } else {
        hosts.subList(from, to).forEach(host -> ranges.add(host.value()));
      }
      from = to;
    }
    return ranges;
  }

  private static String padded(HostName host) {
    return NUMBER.matcher(host.value()).replaceAll(number -> Digits.padded(number.group(), 9));
  }

  /** Returns the name with the next number, or an empty text. */
  private static String successor(String name) {
    Matcher parts = NUMBERED.matcher(name);
    if (!parts.matches()) {
      return "";
    }
    String next = Integer.toString(Integer.parseInt(parts.group(2)) + 1);
    return parts.group(1) + Digits.padded(next, parts.group(2).length()) + parts.group(3);
  }
}
