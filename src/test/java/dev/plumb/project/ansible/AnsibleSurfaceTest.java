package dev.plumb.project.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.project.playbook.PlaybookKeywords;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * plumb follows or reports each setting and keyword; {@code PluginOptionTest} has the variables.
 */
class AnsibleSurfaceTest {

  @Test
  void readsEachSettingWithAnsiblesPrecedence() throws IOException {
    for (AnsibleSurface entry : AnsibleSurface.withEffect()) {
      // A variable that every host has overrides these settings.
      if (entry.names("vars").contains("inventory_hostname")) {
        continue;
      }
      for (String kind : List.of("ini", "env")) {
        List<String> names = entry.names(kind);
        List<List<String>> read =
            ConfigKey.ALL.stream()
                .map(key -> kind.equals("ini") ? key.keys() : key.variables())
                .toList();

        assertThat(names)
            .as(entry.option())
            .allMatch(name -> read.stream().anyMatch(own -> own.contains(name)));
        read.forEach(own ->
            assertThat(own.stream().filter(names::contains).map(names::indexOf))
                .as(entry.option())
                .isSorted());
      }
    }
  }

  @Test
  void knowsEachKeyword() throws IOException {
    List<String> keywords =
        AnsibleSurface.withEffect().stream()
            .filter(entry -> entry.owner().equals("keywords"))
            .flatMap(entry -> entry.words().stream())
            .distinct()
            .toList();

    assertThat(keywords)
        .filteredOn(word ->
            PlaybookKeywords.unsupported(word).isEmpty()
                && Stream.of(
                        PlaybookKeywords.PLAY,
                        PlaybookKeywords.TASK,
                        PlaybookKeywords.ROLE,
                        PlaybookKeywords.BLOCK_PARTS,
                        PlaybookKeywords.LOOP_CONTROL)
                    .noneMatch(known -> known.contains(word)))
        .as("those that only Ansible content has")
        .isSubsetOf("extended_allitems", "fact_path", "validate_argspec");
  }
}
