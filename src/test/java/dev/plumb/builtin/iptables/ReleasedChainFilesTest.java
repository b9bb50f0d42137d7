package dev.plumb.builtin.iptables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.host.files.TextFile;
import dev.plumb.module.ModuleHarness;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A host with the files of the first release is in sync, so its task notifies no handler. */
class ReleasedChainFilesTest {

  private static String sample(String name) throws IOException {
    return Files.readString(Path.of("src/test/resources/released/hosts", name));
  }

  @Test
  void rewritesNeitherUnitNorRules() throws IOException {
    IptablesChainSpec spec = ModuleHarness.of(new IptablesChainModule()).read("{chain: INPUT}");
    String rules =
        "# Kept by plumb, module iptables_chain.\n"
            + spec.table().restoreText(spec.editsFromScratch());
    ChainPersistence found =
        new ChainPersistence(
            new TextFile.Present(Bytes.utf8(rules)),
            new TextFile.Present(Bytes.utf8(sample("plumb-iptables.service"))),
            ChainPersistence.Enabled.YES);

    assertThat(found.changes(spec)).isEmpty();
    TextFile disabled = new TextFile.Present(Bytes.utf8(rules.replace("\nCOMMIT", "\n#COMMIT")));
    assertThat(new ChainPersistence(disabled, found.unit(), found.enabled()).changes(spec))
        .hasSize(1);
  }
}
