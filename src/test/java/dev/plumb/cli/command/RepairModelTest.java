package dev.plumb.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random histories of two checkouts and a watcher, with the real engine and real files. Each has a
 * file and a line in another file. To save processes, 20 histories share their runs; their edits
 * and changes by hand are independent. {@code -Dplumb.histories=1000} runs more.
 */
@Tag("slow")
class RepairModelTest {

  private static final int TOGETHER = 20;
  private static final String ABSENT = "absent";
  private static final String VARIABLE = "${extra!'a'}";

  @TempDir Path root;
  private int repaired;
  private int left;

  private static final class Thing {
    final Path file;
    final boolean isLine;
    final String[] declared = {"a", "a"};
    final int[] names = {0, 0};
    String applied = "";

    /** A killed run may not have recorded what it found in sync. */
    final Set<String> recorded = new HashSet<>();

    Thing(Path file, boolean isLine) {
      this.file = file;
      this.isLine = isLine;
    }

    String task(int checkout) {
      String value = declared[checkout];
      String module =
          isLine
              ? "lineinfile: {path: "
                  + file
                  + ", regexp: '^k=', "
                  + (value.equals(ABSENT) ? "state: absent}" : "line: \"k=" + value + "\"}")
              : value.equals(ABSENT)
                  ? "file: {path: " + file + ", state: absent}"
                  : "copy: {dest: " + file + ", content: \"k=" + value + "\\n\"}";
      return "{name: '<" + file.getFileName() + "> " + names[checkout] + "', " + module + "}";
    }

    String read() throws IOException {
      String text = Files.exists(file) ? Files.readString(file).strip() : "";
      return text.isEmpty() ? ABSENT : text.substring(2);
    }

    void set(String value) throws IOException {
      Files.writeString(file, value.equals(ABSENT) ? "" : "k=" + value + "\n");
      if (value.equals(ABSENT) && !isLine) {
        Files.delete(file);
      }
    }
  }

  @Test
  void leavesEachThingAsLastAppliedOrUntouchedAndReported() throws Exception {
    for (int seed = 0; seed * TOGETHER < Integer.getInteger("plumb.histories", TOGETHER); seed++) {
      run(seed);
    }
    System.out.println(repaired + " differences repaired, " + left + " left and reported");
    assertThat(repaired).isPositive();
    assertThat(left).isPositive();
  }

  private void run(int seed) throws Exception {
    Random random = new Random(seed * 7919L);
    List<LocalCheckout> checkouts =
        List.of(new LocalCheckout(root.resolve("one")), new LocalCheckout(root.resolve("two")));
    List<Thing> things = new ArrayList<>();
    for (int i = 0; i < 2 * TOGETHER; i++) {
      things.add(new Thing(root.resolve("t" + i), i % 2 == 0));
      things.getLast().set("a");
    }
    for (int step = 0; step < 9; step++) {
      int who = random.nextInt(2);
      for (Thing thing : things) {
        switch (random.nextInt(10)) {
          case 0, 1 ->
              thing.declared[who] = List.of("a", "b", ABSENT, VARIABLE).get(random.nextInt(4));
          case 2 -> thing.names[who]++;
          case 3 -> thing.declared[who] = thing.declared[1 - who];
          case 4, 5 -> thing.set(List.of("a", "b", "hand", ABSENT).get(random.nextInt(4)));
          default -> {}
        }
      }
      Collections.shuffle(things, random);
      if (step == 8 || (step > 1 && random.nextInt(3) == 0)) {
        repair(checkouts.get(who), who, things, "seed " + seed + ", step " + step);
      } else {
        int reached =
            step > 0 && random.nextInt(3) == 0 ? random.nextInt(things.size()) : things.size();
        apply(
            checkouts.get(who),
            who,
            things.subList(0, reached),
            reached < things.size(),
            random.nextBoolean() ? "a" : "e");
      }
    }
  }

  /** A kill is simulated: the record is put back to what it was during the last task. */
  private void apply(
      LocalCheckout checkout, int who, List<Thing> things, boolean killed, String extra)
      throws IOException {
    List<String> tasks = new ArrayList<>(things.stream().map(thing -> thing.task(who)).toList());
    for (Thing thing : things) {
      thing.applied = thing.declared[who].replace(VARIABLE, extra);
      if (!killed || !thing.read().equals(thing.applied)) {
        thing.recorded.clear();
      }
      thing.recorded.add(thing.applied);
    }
    if (killed) {
      tasks.add(
          "shell: cd " + LocalCheckout.STATE + "; cp -p applied managed " + root + "; exit 1");
    }
    checkout.declare(tasks.toArray(String[]::new));
    assertThat(checkout.run("apply", "-e", "extra=" + extra))
        .as(checkout.output())
        .isEqualTo(killed ? 3 : 0);
    for (String name : List.of("applied", "managed")) {
      if (Files.exists(root.resolve(name))) {
        Files.move(
            root.resolve(name),
            LocalCheckout.STATE.resolve(name),
            StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private void repair(LocalCheckout checkout, int who, List<Thing> things, String where)
      throws Exception {
    checkout.declare(things.stream().map(thing -> thing.task(who)).toArray(String[]::new));
    Map<Thing, String> before = new HashMap<>();
    for (Thing thing : things) {
      before.put(thing, thing.read());
    }
    checkout.repair();
    for (Thing thing : things) {
      String declared = thing.declared[who].replace(VARIABLE, "a");
      String what =
          where
              + ": "
              + thing.task(who)
              + " was "
              + before.get(thing)
              + ", applied "
              + thing.recorded;
      if (!thing.read().equals(before.get(thing))) {
        assertThat(thing.read()).as("repaired, " + what).isIn(thing.recorded);
        repaired++;
      } else if (!thing.read().equals(declared)) {
        assertThat(checkout.output()).as(what).contains("<" + thing.file.getFileName() + ">");
        assertThat(thing.recorded).as("not repaired, " + what).isNotEqualTo(Set.of(declared));
        left++;
      }
    }
  }
}
