package dev.plumb.project.playbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SearchPathTest {

  @Test
  void namesTheWorkingDirectoryWithADot() {
    assertThat(SearchPath.of(List.of(), "", "tests/test.yml").folders())
        .containsExactly(".", "tests");
  }
}
