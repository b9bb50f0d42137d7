package dev.plumb.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan;
import dev.plumb.state.Probe;
import dev.plumb.value.FileTree;
import java.util.List;
import org.junit.jupiter.api.Test;

class DirectoryArgumentTest {

  record Spec(
      @Arg(doc = "Files of the control machine.", example = "site") FileTree local,
      @Arg(doc = "Files that Ansible has on the host.", example = "site", ansibleOnHost = true)
          FileTree remote) {}

  record Publish() implements TaskModule<Spec, Boolean> {
    @Override
    public ModuleInfo<Spec> info() {
      return ModuleInfo.of("publish", Spec.class, "Publishes a directory.");
    }

    @Override
    public Probe<Boolean> probe(Spec spec) {
      return Probe.constant(true);
    }

    @Override
    public Plan<Boolean> plan(Spec spec, Boolean state) {
      return Plan.inSync();
    }
  }

  @Test
  void hasItsFilesInAnsibleContentUnlessItIsDeclaredToBeOnTheHost() {
    FileTree site = new FileTree("site", List.of(new FileTree.Entry.Folder("pages")));

    Spec spec =
        ModuleHarness.of(new Publish())
            .withFolder(site)
            .inAnsibleContent()
            .read("{local: site, remote: site}");

    assertThat(spec).isEqualTo(new Spec(site, new FileTree("site", List.of())));
  }
}
