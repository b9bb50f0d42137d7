package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A path with a secret is not recorded, and stands for no other thing. */
class HiddenPathTest extends TeamFixture {

  HiddenPathTest(@TempDir Path top) {
    super(top);
  }

  @Test
  void hidesNoLeftoverOfAnotherPlaybook() {
    Needs.root();
    Needs.programs("groupadd");
    String group = "plumb" + Integer.toHexString(top.hashCode());
    at.write("web.yml", play("all", "copy: {dest: '~${site_secret}.conf', content: x}"));
    try {
      apply("a", "group: {name: %s}".formatted(group));
      plumb(0, "apply web.yml -e site_secret=green-kettle");
      declare("a");

      at.plumb("check", at.path("site.yml"), "-c", "local");

      assertThat(at.output()).contains("group " + group);
    } finally {
      sh("groupdel " + group);
    }
  }

  @Test
  void keepsWhatAnotherProjectDeclaresUnderASecretName() {
    apply("a", "green-kettle");
    Project first = at;
    at = new Project(top.resolve("other"));
    at.write("plumb.yml", "project: other\ninventory: " + first.path("hosts"));
    at.write("web.yml", play("all", "copy: {dest: '~${site_secret}', content: x}"));
    plumb(0, "apply web.yml -e site_secret=green-kettle");
    at = first;
    apply("a");

    prune();

    assertThat(files()).contains("green-kettle");
  }
}
