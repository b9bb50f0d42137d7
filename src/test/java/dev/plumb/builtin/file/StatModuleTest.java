package dev.plumb.builtin.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import dev.plumb.module.LocalModuleRunner;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatModuleTest {

  private final ModuleHarness<StatSpec, StatFound> stat = ModuleHarness.of(new StatModule());

  private Map<String, Value> look(Path path, String more) {
    Value found =
        LocalModuleRunner.in(path.resolveSibling("."))
            .apply(stat, "{path: '" + path + "'" + more + "}")
            .get("stat");
    return ((Value.Entries) Objects.requireNonNull(found)).map();
  }

  @Test
  void reportsAFile(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("f"), "x\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));

    assertThat(look(file, ""))
        .containsEntry("exists", Value.bool(true))
        .containsEntry("isreg", Value.bool(true))
        .containsEntry("isdir", Value.bool(false))
        .containsEntry("mode", Value.text("0640"))
        .containsEntry("size", Value.number(2))
        .containsEntry("readable", Value.bool(true))
        .containsEntry("writeable", Value.bool(true))
        .containsEntry("executable", Value.bool(false))
        .containsEntry("rgrp", Value.bool(true))
        .containsEntry("wgrp", Value.bool(false))
        .containsEntry("roth", Value.bool(false))
        .containsEntry("checksum", Value.text("6fcf9dfbd479ed82697fee719b9f8c610a11ff2a"))
        .containsEntry("mtime", Value.number(Files.getLastModifiedTime(file).toMillis() / 1000));
    assertThat(look(file, ", checksum_algorithm: sha256").get("checksum"))
        .isEqualTo(Value.text("73cb3858a687a8494ca3323053016282f3dad39d42cf62ca4e79dda2aac7d9ac"));
    assertThat(look(file, ", get_checksum: false")).doesNotContainKey("checksum");
  }

  @Test
  void reportsALinkOrItsTarget(@TempDir Path folder) throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("a -> b"), folder);

    assertThat(look(link, ""))
        .containsEntry("islnk", Value.bool(true))
        .containsEntry("lnk_target", Value.text(folder.toString()))
        .containsEntry("lnk_source", Value.text(folder.toRealPath().toString()))
        .containsEntry("executable", Value.bool(true))
        .doesNotContainKey("checksum");
    assertThat(look(link, ", follow: true")).containsEntry("isdir", Value.bool(true));
  }

  @Test
  void reportsTheTypeOfTheContent(@TempDir Path folder) throws IOException {
    Needs.programs("/usr/bin/file");
    Path file = Files.writeString(folder.resolve("-f"), "text\n");
    Path link = Files.createSymbolicLink(folder.resolve("link"), file);

    assertThat(look(file, "")).doesNotContainKeys("mimetype", "attr_flags");
    assertThat(look(link, ", get_mime: true, follow: true"))
        .containsEntry("mimetype", Value.text("text/plain"))
        .containsEntry("charset", Value.text("us-ascii"));
    assertThat(look(link, ", get_mime: true, get_attributes: true"))
        .containsEntry("mimetype", Value.text("inode/symlink"))
        .containsEntry("attr_flags", Value.text(""));
  }

  @Test
  void readsAttributes() {
    var probe = StatDetails.probe(stat.read("{path: /a, get_attributes: true}"));

    assertThat(
            probe.read(
                List.of(Exec.Exited.of(0, "attributes   1234 ----i---------e-------\n/a\0", ""))))
        .isEqualTo(
            Reading.of(
                Map.of(
                    "version", Value.text("1234"),
                    "attr_flags", Value.text("ie"),
                    "attributes", Value.texts(List.of("immutable", "extents")))));
    ModuleHarness.assertReadOnly(probe);
  }

  @Test
  void reportsAMissingPath(@TempDir Path folder) {
    assertThat(look(folder.resolve("f"), "")).isEqualTo(Map.of("exists", Value.bool(false)));
  }
}
