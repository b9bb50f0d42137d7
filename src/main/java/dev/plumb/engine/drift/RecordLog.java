package dev.plumb.engine.drift;

import dev.plumb.engine.event.LastApplied;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * Format 2 of a host's record: a log of lines that each begin with their checksum.
 *
 * <pre>
 * run BATCH RUN TIME USER PROJECT PLAYBOOK COMMIT   the author of the following calls
 * call STATE AFTER DIGEST CLAIMS FINDINGS           AFTER: the last batch that its probe saw
 * done BATCH                                        its begun calls have succeeded
 * thing KEY ENTRY                                   an entry of the {@link Ledger}
 * older                                             an older plumb has applied something
 * older lost|outdated                               a write has failed; see record-gaps.sh
 * </pre>
 *
 * @param entries in the order in which they held on the host
 * @param trusted the index of the first entry after the last gap
 * @param afterOlder the same without the gaps for which {@link LostRuns} names the playbook
 * @param lastBatch {@link #START} if there is none
 */
record RecordLog(
    List<AppliedCall> entries, int trusted, int afterOlder, boolean damaged, String lastBatch) {

  static final String HEADER = "plumb_applied 2";
  static final String START = "0";

  /** In place of a batch: the call held when its line was written. */
  static final String NOW = "-";

  static final RecordLog NONE = new RecordLog(List.of(), 0, 0, false, START);

  /** Follows the part of a record that plumb 0.7 had set aside. */
  static final String OUTDATED = checked("older outdated");

  private static final String LOST = checked("older lost");

  private record Placed(int position, String batch, AppliedCall entry) {}

  static RecordLog read(String text) {
    List<Placed> placed = new ArrayList<>();
    Map<String, Integer> ends = new HashMap<>();
    Set<String> done = new HashSet<>();
    String batch = START;
    LastApplied by = null;
    int gap = 0;
    int older = 0;
    boolean damaged = !text.startsWith(HEADER + "\n");
    int position = 0;
    for (String line : text.split("\n", -1)) {
      position++;
      if (line.isEmpty() || line.equals(HEADER)) {
        continue;
      }
      try {
        String[] words = line.split(" ", -1);
        switch (line.equals(checked(line.substring(line.indexOf(' ') + 1))) ? words[1] : "") {
          case "run" -> {
            batch = words[2];
            by =
                new LastApplied(words[3], words[4], words[5], words[6], words[7], words[8])
                    .map(RecordLog::decode);
          }
          case "call" -> {
            if (by == null) {
              throw new IllegalArgumentException("must follow a run");
            }
            placed.add(
                new Placed(
                    words[3].equals(NOW) ? position : ends.getOrDefault(words[3], 0),
                    batch,
                    new AppliedCall(
                        by,
                        AppliedCall.State.valueOf(words[2]),
                        declaration(words[4], words[5], words[6]))));
          }
          case "done" -> done.add(words[2]);
          case "thing" -> {}
          case "older" -> {
            gap = position;
            older = line.equals(LOST) ? older : position;
          }
          default -> throw new IllegalArgumentException("must be a line of the record");
        }
      } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
        damaged = true;
        gap = position;
        older = position;
        by = null;
      }
      ends.put(batch, position);
    }
    placed.sort(Comparator.comparingInt(Placed::position));
    List<AppliedCall> entries = new ArrayList<>();
    int trusted = 0;
    int afterOlder = 0;
    for (Placed each : placed) {
      AppliedCall entry = each.entry();
      entries.add(
          entry.state() == AppliedCall.State.BEGUN && done.contains(each.batch())
              ? new AppliedCall(entry.by(), AppliedCall.State.CHANGED, entry.declaration())
              : entry);
      trusted += each.position() < gap ? 1 : 0;
      afterOlder += each.position() < older ? 1 : 0;
    }
    return new RecordLog(entries, trusted, afterOlder, damaged, batch);
  }

  private static Declaration declaration(String digest, String claimed, String findings) {
    List<Claim> claims = new ArrayList<>();
    for (String claim : claimed.split(";", -1)) {
      String[] parts = claim.split(",", -1);
      String thing = parts[0].isEmpty() ? claims.get(claims.size() - 1).thing() : decode(parts[0]);
      claims.add(new Claim(thing, decode(parts[1]), parts[2], Claim.Extent.valueOf(parts[3])));
    }
    Map<String, String> found = new TreeMap<>();
    for (String finding : findings.isEmpty() ? new String[0] : findings.split(";", -1)) {
      String[] parts = finding.split(",", -1);
      found.put(decode(parts[0]), parts[1]);
    }
    return new Declaration(digest, claims, found);
  }

  /** The first line ending completes a line that another run left incomplete. */
  static String run(String batch, LastApplied run) {
    LastApplied by = run.map(RecordLog::encode);
    return "\n"
        + checked(
            String.join(
                " ",
                "run",
                batch,
                by.run(),
                by.time(),
                by.user(),
                by.project(),
                by.playbook(),
                by.commit()))
        + "\n";
  }

  static String call(AppliedCall.State state, String after, Declaration declaration) {
    StringJoiner claims = new StringJoiner(";");
    String last = "";
    for (Claim claim : declaration.claims()) {
      claims.add(
          String.join(
              ",",
              claim.thing().equals(last) ? "" : encode(claim.thing()),
              encode(claim.part()),
              claim.value(),
              claim.extent().name()));
      last = claim.thing();
    }
    StringJoiner found = new StringJoiner(";");
    declaration.found().forEach((key, value) -> found.add(encode(key) + "," + value));
    return checked(
            String.join(
                " ",
                "call",
                state.name(),
                after,
                declaration.digest(),
                claims.toString(),
                found.toString()))
        + "\n";
  }

  static String done(String batch) {
    return checked("done " + batch);
  }

  static String thing(String key, String entry) {
    return checked("thing " + key + " " + entry) + "\n";
  }

  static String older() {
    return checked("older");
  }

  /** Returns the file without the entries that later ones repeat or replace. */
  String compacted() {
    Set<Object> finished = new HashSet<>();
    Set<Object> changed = new HashSet<>();
    Map<List<Claim>, LastApplied> owners = new HashMap<>();
    boolean[] keeps = new boolean[entries.size()];
    for (int i = entries.size() - 1; i >= 0; i--) {
      AppliedCall entry = entries.get(i);
      List<Claim> claims = entry.declaration().claims();
      if (entry.state() == AppliedCall.State.BEGUN) {
        keeps[i] = !changed.contains(claims);
      } else {
        boolean isLast =
            owners.computeIfAbsent(claims, _ -> entry.by()).equals(entry.by())
                || claims.stream().noneMatch(claim -> claim.contradicts(claim));
        boolean isLastChange = entry.state() == AppliedCall.State.CHANGED && changed.add(claims);
        keeps[i] = (finished.add(entry.digest()) && isLast) || isLastChange;
      }
    }
    StringBuilder text = new StringBuilder(HEADER + "\n");
    LastApplied by = null;
    for (int i = 0; i < entries.size(); i++) {
      AppliedCall entry = entries.get(i);
      if (keeps[i]) {
        text.append(entry.by().equals(by) ? "" : run(lastBatch, entry.by()))
            .append(call(entry.state(), NOW, entry.declaration()));
        by = entry.by();
      }
      text.append(i + 1 == afterOlder ? older() + "\n" : i + 1 == trusted ? LOST + "\n" : "");
    }
    return text.toString();
  }

  private static String checked(String line) {
    CRC32 sum = new CRC32();
    sum.update(line.getBytes(StandardCharsets.UTF_8));
    return Long.toHexString(sum.getValue()) + " " + line;
  }

  private static String encode(String text) {
    StringBuilder word = new StringBuilder();
    for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
      if (each > ' ' && "%+,;".indexOf(each) < 0) {
        word.append((char) each);
      } else {
        word.append('%').append(HexFormat.of().toHexDigits(each));
      }
    }
    return word.toString();
  }

  private static String decode(String word) {
    return URLDecoder.decode(word, StandardCharsets.UTF_8);
  }
}
