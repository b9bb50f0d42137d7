package dev.plumb.builtin.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.disk.LvgModule.Named;
import dev.plumb.change.Plan.CheckVerdict;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Modules {@code lvg} and {@code lvol}; the reports are those of lvm2 2.03. */
class LvmModulesTest {

  private static final long MIB = 1 << 20;
  private static final Lvm.Found NOTHING = new Lvm.Found(List.of(), List.of(), List.of());

  /** A group of 100 MiB, 60 of them free, with the volume web of 40 MiB on /dev/b. */
  private static final Lvm.Found FOUND =
      new Lvm.Found(
          List.of(new Lvm.Group("data", 100 * MIB, 60 * MIB, 4 * MIB)),
          List.of(
              new Lvm.Device("/dev/b", "data", 40 * MIB, 0),
              new Lvm.Device("/dev/c", "data", 0, 50 * MIB),
              new Lvm.Device("/dev/o", "other", 0, 0)),
          List.of(new Lvm.Volume("data", "web", 40 * MIB, true)));

  @Test
  void readReports() {
    String report =
        "  {\n      \"report\": [\n          {\n              \"%s\": [ %s ]\n          }\n      ]\n  }\n";

    assertThat(
            Lvm.probe()
                .read(
                    List.of(
                        Exec.Exited.of(
                            0,
                            report.formatted(
                                "vg",
                                "{\"vg_name\":\"data\", \"vg_size\":\"411041792\", \"vg_free\":\"301989888\", \"vg_extent_size\":\"4194304\"}"),
                            "  WARNING: x\n"),
                        Exec.Exited.of(
                            0,
                            report.formatted(
                                "pv",
                                "{\"pv_name\":\"/dev/loop0\", \"vg_name\":\"data\", \"pv_size\":\"205520896\", \"pv_used\":\"109051904\", \"dev_size\":\"209715200\", \"pe_start\":\"1048576\"}"),
                            ""),
                        Exec.Exited.of(
                            0,
                            report.formatted(
                                "lv",
                                "{\"lv_name\":\"one\", \"vg_name\":\"data\", \"lv_size\":\"54525952\", \"lv_attr\":\"-wi-------\"}"),
                            ""))))
        .isEqualTo(
            Reading.of(
                new Lvm.Found(
                    List.of(new Lvm.Group("data", 411041792, 301989888, 4194304)),
                    List.of(new Lvm.Device("/dev/loop0", "data", 109051904, 3145728)),
                    List.of(new Lvm.Volume("data", "one", 54525952, false)))));
    Exec missing = Exec.Exited.of(127, "", "sh: vgs: not found\n");
    assertThat(Lvm.probe().read(List.of(missing, missing, missing)))
        .isEqualTo(Reading.of(new Lvm.Missing()));
  }

  @Nested
  class Lvg {

    private final ModuleHarness<LvgModule.Spec, LvgModule.State> lvg =
        ModuleHarness.of(new LvgModule()).withReadOnly("/bin/sh");

    private static LvgModule.State state(Lvm lvm, Named... devices) {
      return new LvgModule.State(lvm, List.of(devices));
    }

    private static Named device(String path) {
      return new Named(path, "");
    }

    @Test
    void createsAGroup() {
      lvg.plan(
              "{vg: new, pvs: [/dev/d, /dev/e], pesize: '32'}",
              state(NOTHING, device("/dev/d"), device("/dev/e")))
          .needs(
              """
              group: absent -> /dev/d, /dev/e
                run pvcreate -- /dev/d
                run pvcreate -- /dev/e
                run vgcreate -s 32 -- new /dev/d /dev/e
              """);
    }

    @Test
    void destroysNothingWithoutForce() {
      Named ext4 = new Named("/dev/d", "ext4");

      lvg.plan("{vg: new, pvs: /dev/d}", state(NOTHING, ext4))
          .isRefused("Device is in use")
          .withDetail(
              "/dev/d has a file system of type ext4. To destroy it, set:\n    force: true");
      lvg.plan("{vg: new, pvs: /dev/d, force: true}", state(NOTHING, ext4))
          .needs(
              """
              group: absent -> /dev/d
                run pvcreate --force --yes -- /dev/d
                run vgcreate -s 4 -- new /dev/d
              """);
      lvg.plan(
              "{vg: new, pvs: /dev/o, force: true}",
              state(FOUND, new Named("/dev/o", "LVM2_member")))
          .isRefused("Device is in use")
          .withDetail("/dev/o belongs to the volume group other.");
      lvg.plan("{vg: data, state: absent}", state(FOUND)).isRefused("Volume group has volumes");
      lvg.plan("{vg: data, pvs: /dev/c}", state(FOUND, device("/dev/c")))
          .isRefused("Device has data");
    }

    @Test
    void addsAndRemovesDevices() {
      lvg.plan(
              "{vg: data, pvs: [/dev/disk/b, /dev/d]}",
              state(FOUND, new Named("/dev/b", "LVM2_member"), device("/dev/d")))
          .needs(
              """
              device /dev/d: absent -> present
                run pvcreate -- /dev/d
                run vgextend -- data /dev/d
              device /dev/c: present -> absent
                run vgreduce -- data /dev/c
              """);
      lvg.plan(
              "{vg: data, pvs: [/dev/b, /dev/c]}", state(FOUND, device("/dev/b"), device("/dev/c")))
          .isInSync();
    }

    @Test
    void usesTheWholeDevice() {
      lvg.plan(
              "{vg: data, pvs: [/dev/b, /dev/c], pvresize: true}",
              state(FOUND, device("/dev/b"), device("/dev/c")))
          .needs(
              """
              size of /dev/c: less than the device -> the whole device
                run pvresize -- /dev/c
              """);
    }

    @Test
    void removesAGroup() {
      lvg.plan("{vg: data, state: absent, force: true}", state(FOUND))
          .needs("group: present -> absent\n  run vgremove --force --yes -- data");
      lvg.plan("{vg: new, state: absent}", state(FOUND)).isInSync();
    }

    @Test
    void isBlockedByAMissingDevice() {
      lvg.plan("{vg: new, pvs: /dev/d}", state(NOTHING, device("")))
          .isBlocked("Device does not exist")
          .fixableByEarlierTask();
    }
  }

  @Nested
  class Lvol {

    private final ModuleHarness<LvolModule.Spec, Lvm> lvol = ModuleHarness.of(new LvolModule());

    private static final String WEB = "{vg: data, lv: web, size: ";

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        textBlock =
            """
            size: 50                                   | lvcreate --yes -n new -L 50m -- data
            size: 50%VG, pvs: /dev/c                   | lvcreate --yes -n new -l 50%VG -- data /dev/c
            size: 100%FREE, opts: --type raid1 -m 1    | lvcreate --yes --type raid1 -m 1 -n new -l 100%FREE -- data
            size: 1g, thinpool: web                    | lvcreate --yes -n new -V 1g -T -- data/web
            """)
    void creates(String args, String command) {
      assertThat(lvol.plan("{vg: data, lv: new, " + args + "}", FOUND).plan().toString())
          .contains("steps=[run " + command + "]");
    }

    @Test
    void createsPoolsAndSnapshots() {
      lvol.plan("{vg: data, thinpool: pool, size: 8m, active: false}", FOUND)
          .needs(
              """
              volume: absent -> 8m
                run lvcreate --yes -L 8m -T -- data/pool
                run lvchange -an -- data/pool
              """);
      lvol.plan("{vg: data, lv: web, snapshot: before, size: 8m}", FOUND)
          .needs(
              """
              volume: absent -> 8m
                run lvcreate --yes -s -n before -L 8m -- data/web
              """);
      lvol.plan("{vg: data, lv: none, snapshot: before, size: 8m}", FOUND)
          .isBlocked("Volume does not exist");
    }

    @Test
    void extends_() {
      lvol.plan(WEB + "50m, resizefs: true}", FOUND)
          .needs(
              """
              size: 40 MiB -> 52 MiB
                run lvextend --resizefs -L 50m -- data/web
              """);
      lvol.plan(WEB + "+100%FREE}", FOUND)
          .needs(
              """
              size: 40 MiB -> 100 MiB
                run lvextend -l +100%FREE -- data/web
              """);
      lvol.plan(WEB + "+4m}", FOUND)
          .acts(CheckVerdict.CHANGES, "size: 40 MiB -> 44 MiB\n  run lvextend -L +4m -- data/web");
      lvol.plan(WEB + "1g}", FOUND)
          .isBlocked("Volume group is full")
          .withDetail(
              "data/web needs 984 MiB more, but the volume group data has only 60 MiB left.");
    }

    @Test
    void isInSync() {
      for (String size : List.of("40", "37m", "40%VG", "100%FREE", "4m, shrink: false")) {
        lvol.plan(WEB + size + "}", FOUND).isInSync();
      }
    }

    @Test
    void destroysNothingWithoutForce() {
      lvol.plan(WEB + "20m}", FOUND).isRefused("Volume is larger");
      lvol.plan("{vg: data, lv: web, state: absent}", FOUND).isRefused("Volume has data");
      lvol.plan(WEB + "20m, force: true}", FOUND)
          .needs("size: 40 MiB -> 20 MiB\n  run lvreduce --force -L 20m -- data/web");
      lvol.plan("{vg: data, lv: web, state: absent, force: true}", FOUND)
          .needs("volume: present -> absent\n  run lvremove --force -- data/web");
    }

    @Test
    void deactivates() {
      lvol.plan("{vg: data, lv: web, active: false}", FOUND)
          .needs("active: yes -> no\n  run lvchange -an -- data/web");
    }

    @Test
    void isBlockedWithoutAGroup() {
      lvol.plan("{vg: none, lv: web, size: 1g}", FOUND)
          .isBlocked("Volume group does not exist")
          .fixableByEarlierTask();
      lvol.plan("{vg: none, lv: web, state: absent}", FOUND).isInSync();
    }

    @Test
    void rejectsNamesAndSizes() {
      lvol.rejects(
          "{vg: data, lv: '-x', size: 1g}",
          "Invalid arguments: The module lvol must have a \"lv\" of letters, digits and _+.-, but"
              + " was given \"-x\".");
      lvol.rejects(
          WEB + "110%VG}",
          "Invalid argument: The argument \"size\" must be at most 100 %, but was \"110%VG\".");
    }
  }
}
