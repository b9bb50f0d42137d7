package dev.plumb.engine.vars;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.project.ansible.AnsibleSurface;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PluginOptionTest {

  @Test
  void followsOrRefusesEachVariableOfAPluginInAnsiblesOrder() throws IOException {
    List<String> others =
        Stream.of(
                ConnectionRules.ALL.stream().map(ConnectionRules.Rule::name),
                ConnectionRules.SSH_ARGUMENTS.stream(),
                Stream.of("inventory_hostname", "ansible_ssh_retries"))
            .flatMap(names -> names)
            .toList();
    for (AnsibleSurface entry : AnsibleSurface.withEffect()) {
      List<String> names = entry.owner().equals("base") ? List.of() : entry.names("vars");
      List<List<String>> read =
          Stream.of(PluginOption.values())
              .map(option -> option.namesInAnsible(entry.owner().replace("paramiko_", "")))
              .toList();

      assertThat(names)
          .as(entry.option())
          .allMatch(
              name -> others.contains(name) || read.stream().anyMatch(own -> own.contains(name)));
      read.forEach(own ->
          assertThat(own.stream().filter(names::contains).map(names::indexOf))
              .as(entry.option())
              .isSorted());
    }
  }
}
