package dev.plumb.builtin.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.disk.PartedModule.Disk;
import dev.plumb.builtin.disk.PartedModule.Partition;
import dev.plumb.module.ModuleHarness;
import dev.plumb.module.internal.Creation;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartedModuleTest {

  private final ModuleHarness<PartedModule.Spec, Disk> parted =
      ModuleHarness.of(new PartedModule());

  private static final Partition DATA =
      new Partition(1, "0.02MiB", "50.0MiB", "50.0MiB", "", "data", List.of("lvm"));

  @Test
  void createsAPartitionOnANewDisk() {
    parted
        .plan(
            "{device: /dev/vdb, number: 1, state: present, label: gpt, name: my data, flags: [lvm]}",
            new Disk("unknown", List.of()))
        .needs(
            """
            partition table: none -> gpt
              run parted --script --align optimal -- /dev/vdb mklabel gpt
            partition 1: absent -> 0% to 100%
              run parted --script --align optimal -- /dev/vdb mkpart "my data" 0% 100%
            flags: none -> lvm
              run parted --script --align optimal -- /dev/vdb set 1 lvm on
            """);
  }

  @Test
  void keepsWhatAPartitionHas() {
    Disk disk = new Disk("gpt", List.of(DATA));

    parted
        .plan("{device: /dev/vdb, number: 1, state: present, label: gpt, flags: [lvm]}", disk)
        .isInSync();
    parted
        .plan("{device: /dev/vdb, number: 1, state: present, label: gpt, name: db}", disk)
        .needs(
            """
            name: data -> db
              run parted --script --align optimal -- /dev/vdb name 1 db
            """);
    parted
        .plan("{device: /dev/vdb, number: 1, state: absent}", disk)
        .needs(
            """
            partition 1: present -> absent
              run parted --script --align optimal -- /dev/vdb rm 1
            """);
    parted.plan("{device: /dev/vdb, number: 2, state: absent}", disk).isInSync();
    parted.plan("device: /dev/vdb", disk).isInSync();
  }

  @Test
  void namesTheFlagsThatAnsibleWouldTurnOff() {
    String task = "{device: /dev/vdb, number: 1, state: present, label: gpt, flags: %s}";
    Disk disk =
        new Disk("gpt", List.of(new Partition(1, "", "", "", "", "", List.of("boot", "esp"))));

    assertThat(difference(task.formatted("[lvm]"), disk)).contains("plumb keeps boot, esp");
    assertThat(difference(task.formatted("[esp]"), disk)).doesNotContain("Ansible");
    assertThat(difference(task.formatted("[]"), disk)).doesNotContain("Ansible");
  }

  private String difference(String task, Disk disk) {
    return new PartedModule().difference(parted.read(task), disk).read(List.of()).toString();
  }

  @Test
  void destroysNoOtherTable() {
    String task = "{device: /dev/vdb, number: 1, state: present}";

    parted.plan(task, new Disk("gpt", List.of(DATA))).isInSync();
    assertThat(
            parted
                .plan(task.replace("}", ", label: msdos}"), new Disk("gpt", List.of(DATA)))
                .plan()
                .toString())
        .contains("Device is in use", "a partition table of type gpt");
    assertThat(parted.plan(task, new Disk("loop", List.of())).plan().toString())
        .contains("Device is in use", "a file system, and no partitions");
    parted.plan(task, new Disk("", List.of())).isBlocked("Device does not exist");
  }

  @Test
  void readsWhatPartedPrints() {
    assertThat(
            PartedModule.parse(
                Exec.Exited.of(
                    0,
                    """
                    BYT;
                    /srv/d.img:100MiB:file:512:512:gpt::;
                    1:0.02MiB:50.0MiB:50.0MiB::data:lvm;
                    """,
                    "")))
        .isEqualTo(Reading.of(new Disk("gpt", List.of(DATA))));
    assertThat(
            PartedModule.parse(
                Exec.Exited.of(
                    0,
                    """
                    Error: /srv/d.img: unrecognised disk label
                    BYT;
                    /srv/d.img:100MiB:file:512:512:unknown::;
                    """,
                    "")))
        .isEqualTo(Reading.of(new Disk("unknown", List.of())));
  }

  @Test
  void notesTheBoundsThatAnExistingPartitionKeeps() {
    var spec = parted.read("{device: /dev/vdb, number: 1, state: present, part_end: 20GiB}");

    assertThat(Creation.all(parted.module(), spec, new Disk("gpt", List.of(DATA))))
        .filteredOn(Creation::exists)
        .flatMap(Creation::arguments)
        .filteredOn(Creation.Argument::isSet)
        .map(Creation.Argument::name)
        .containsExactly("part_end");
  }
}
