package dev.plumb.lab;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("process")
class ReleaseWorkflowTest {

  @Test
  void passesActionlint() throws Exception {
    Linter.findsNothing(List.of("actionlint"), List.of(Path.of(".github/workflows/release.yml")));
  }
}
