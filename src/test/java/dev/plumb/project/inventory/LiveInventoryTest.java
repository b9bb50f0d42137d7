package dev.plumb.project.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.value.HostName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveInventoryTest {

  @TempDir Path folder;

  @Test
  void keepsAddedHostsAndForgetsThoseThatItsSourcesLost() throws IOException {
    Path file = Files.writeString(folder.resolve("hosts.yml"), "all: {hosts: {a: , b: }}\n");
    LiveInventory inventory =
        new InventoryLoader().liveInventory(List.of(file.toString()), List.of());
    inventory.addHosts(
        Stream.of("a", "b", "new")
            .map(name -> new LiveInventory.AddedEntry(new HostName(name), List.of("old"), Map.of()))
            .toList());

    Files.writeString(file, "all: {hosts: {b: , c: }}\n");

    assertThat(inventory.reload().hosts())
        .extracting(HostName::value)
        .containsExactlyInAnyOrder("b", "c", "new");
  }
}
