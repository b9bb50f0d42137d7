package dev.plumb.cli.doc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.tool.lint.Setting;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code -Dplumb.record=true} writes the page. */
class ClusterSettingsPageTest {

  private static final Path ROLE = Path.of("playbooks/roles/cluster");
  private static final Map<String, Setting> SETTINGS = Setting.ofRoles(List.of(ROLE));

  private static Map<String, Value> defaults() throws IOException {
    Map<String, Value> all = new LinkedHashMap<>();
    try (Stream<Path> roles = Files.list(Path.of("playbooks/roles"))) {
      roles
          .map(role -> role.resolve("defaults/main.yml"))
          .filter(Files::exists)
          .map(file -> YamlReader.readFile(file, "", Place.NONE, new Diagnostics()).orElseThrow())
          .forEach(read -> all.putAll(((Value.Entries) read).map()));
    }
    return all;
  }

  @Test
  void describesEachDefaultOfEachRole() throws IOException {
    assertThat(defaults().keySet())
        .as("the settings in %s/meta/argument_specs.yml", ROLE)
        .filteredOn(name -> !SETTINGS.containsKey(name))
        .isEmpty();
  }

  @Test
  void describesNoSettingThatNothingReads() throws IOException {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> playbooks = Files.walk(Path.of("playbooks"));
        Stream<Path> templates = Files.walk(Path.of("templates"))) {
      for (Path file :
          Stream.concat(playbooks, templates)
              .filter(it -> it.toString().matches(".*\\.(yml|ftl)"))
              .toList()) {
        text.append(file.endsWith("argument_specs.yml") ? "" : Files.readString(file));
      }
    }
    assertThat(List.of(text.toString().split("\\W+"))).containsAll(SETTINGS.keySet());
  }

  @Test
  void namesTheKeysOfEachDefaultMapping() throws IOException {
    defaults()
        .forEach((name, value) -> {
          if (value instanceof Value.Entries mapping) {
            assertThat(Objects.requireNonNull(SETTINGS.get(name)).defaultKeys())
                .as(name)
                .containsExactlyElementsOf(mapping.map().keySet());
          }
        });
  }

  @Test
  void isUpToDate() throws IOException {
    Path page = Path.of("docs/reference/cluster-settings.md");
    if (Boolean.getBoolean("plumb.record")) {
      Files.writeString(page, page());
    }

    assertThat(page).hasContent(page());
  }

  private static String page() throws IOException {
    StringBuilder page =
        new StringBuilder(
            """
            # The cluster's settings

            <!-- Generated from playbooks/roles/cluster/meta/argument_specs.yml and the roles' defaults. -->

            Set these in `inventory/hosts.yml`, or for one run with `-e`. A computed default is in its role's `defaults/main.yml`.

            Each run refuses a [misspelt name](../guide/variables.md#misspelt-names), a wrong type and an unknown key. The first command below does so without a host. The second writes a schema for your editor.

                plumb lint playbooks/cluster.yml
                plumb schema --inventory >inventory.schema.json
            """);
    Map<String, Value> defaults = defaults();
    for (String line : Files.readAllLines(ROLE.resolve("meta/argument_specs.yml"))) {
      if (line.startsWith("      # ---- Computed")) {
        break;
      }
      if (line.startsWith("      # ---- ")) {
        page.append("\n## ").append(line.substring("      # ---- ".length()));
        page.append("\n\n| setting | type | default | |\n| --- | --- | --- | --- |\n");
      } else if (line.matches(" {6}\\w+:.*")) {
        String name = line.substring(6, line.indexOf(':'));
        rows(
            name,
            Objects.requireNonNull(SETTINGS.get(name)),
            defaults.containsKey(name) ? written(defaults.get(name)) : "",
            page);
      }
    }
    return page.toString();
  }

  private static void rows(String name, Setting setting, String otherwise, StringBuilder page) {
    assertThat(setting.description()).as(name).endsWith(".");
    String type = setting.takes().replace("true or false", "boolean").replaceAll("\\ban? ", "");
    page.append(
        "| `%s` | %s | %s | %s |\n".formatted(name, type, otherwise, setting.description()));
    String prefix = name + (setting.types().contains("list") ? "[]." : ".");
    setting
        .keys()
        .forEach(
            (key, inner) -> rows(prefix + key, inner, inner.isRequired() ? "required" : "", page));
  }

  private static String written(Value value) {
    String text = value.toString();
    if (text.contains("${") || text.contains("<#")) {
      return "computed";
    }
    if (text.matches("https?://.*")) {
      return "the public one";
    }
    return text.isEmpty() ? "empty" : "`" + text + "`";
  }
}
