package dev.plumb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.PrivateFiles;
import dev.plumb.project.catalog.Modules;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.inventory.InventoryLoader;
import dev.plumb.remote.ssh.SshConfig;
import dev.plumb.report.DiagnosticPrinter;
import dev.plumb.report.TextStyle;
import dev.plumb.tool.convert.Converter;
import dev.plumb.value.Bytes;
import dev.plumb.value.Secret;
import dev.plumb.vault.Vault;
import dev.plumb.vault.VaultPassword;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterProperty;

/** Whatever a parser gets, it returns a result or an error that can be printed. */
@Tag("slow")
class ParserFuzzTest {

  private static final String SEED = "1";
  private static final ModuleRegistry MODULES = new ModuleRegistry(Modules.all());

  private final Path folder;

  ParserFuzzTest() throws IOException {
    folder = Files.createTempDirectory("plumb-fuzz");
  }

  @AfterProperty
  void deleteFolder() throws IOException {
    PrivateFiles.delete(folder);
  }

  private Path write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.write(file, Bytes.utf8(text).toArray());
  }

  /** Any other exception fails the test. */
  private static void assertEndsInResultOrError(Runnable parser) {
    try {
      parser.run();
    } catch (BadInputException e) {
      assertThat(new DiagnosticPrinter(new TextStyle(false)).print(e.diagnostics()))
          .contains("Error: ");
    }
  }

  private static Inventory load(String source) {
    return new InventoryLoader().load(List.of(source), List.of());
  }

  @Provide
  Arbitrary<String> iniInventories() {
    return Mutations.of(
        """
        solo:2222 a=1 b="two words" c='[1, -2.5e3, (0x1f,), {"k": None}]' # note
        [web]
        web[01:05:2].lan d=r'\\d' e="'\\\\x41\\\\u0041\\\\101'"
        [::1]:22
        [all:children]
        site
        [site:children]
        web
        [web:vars]
        ansible_group_priority=3
        f={'a': [True, 0o17, 1_000, .5], 2: u'\\U0001F600'}
        """);
  }

  @Property(seed = SEED)
  void readsIniInventories(@ForAll("iniInventories") String text) throws IOException {
    Path file = write("hosts.ini", text);
    assertEndsInResultOrError(() -> load(file.toString()));
  }

  @Provide
  Arbitrary<String> yamlInventories() {
    return Mutations.of(
        """
        all:
          vars: &v {a: 0x1f, b: 1.5e+3, c: "\\x41\\u0041\\U0001F600\\/", d: !!int '7'}
          children:
            web:
              hosts:
                w[a:c]:22: {<<: *v}
              vars:
                text: |
                  line
        """,
        "{\n\t\"all\": {\"hosts\": {\"a\":\t{\"b\": [1e3, null]}}}\n}\n");
  }

  @Property(seed = SEED)
  void readsYamlInventories(@ForAll("yamlInventories") String text) throws IOException {
    Path file = write("hosts.yml", text);
    assertEndsInResultOrError(() -> load(file.toString()));
  }

  @Provide
  Arbitrary<String> patterns() {
    return Mutations.of(
        "all[0:1]:&w*:!db1", "~(web|db)\\d{1,2},w[a-f]b?", "all[-1],fe80::1,[!a-c]*");
  }

  @Property(seed = SEED)
  void matchesHostPatterns(@ForAll("patterns") String pattern) {
    Inventory inventory = load("web1,web2,db1");
    assertEndsInResultOrError(
        () -> assertThat(inventory.match(pattern, Place.NONE)).isSubsetOf(inventory.hosts()));
  }

  @Provide
  Arbitrary<String> sshConfigurations() {
    return Mutations.of(
        """
        Host *.lab !no.lab node?
          User = "lab user" # note
          HostName %h.example.org
          Port 22
          ProxyJump me@[::1]:23,second
          IdentityFile ~/.ssh/%r
          ConnectTimeout 1m30s
        Match final originalhost node1,node2 !user root
          Include parts/*.conf
          Ciphers +aes128-ctr
        """);
  }

  @Property(seed = SEED)
  void readsSshConfigurations(@ForAll("sshConfigurations") String text) throws IOException {
    // An absolute path would lead out of the directory of the test.
    write(".ssh/config", text.replaceAll("(?i)(include[^\\n]*?)[/~]", "$1_"));
    SshConfig config = new SshConfig(System.getProperty("user.name"), folder, folder);
    assertEndsInResultOrError(() -> config.of("node1", List.of()));
  }

  @Provide
  Arbitrary<String> jinjaTemplates() {
    return Mutations.of(
        """
        #jinja2: trim_blocks: False
        {% for k, v in d.items() if v is defined -%}
        {{ k | default('a\\x41') | upper }}={{ v[1:2] ~ loop.index }}{# note #}
        {%- else %}{% raw %}{{ x }}{% endraw %}{% endfor %}
        """,
        """
        {% macro m(a, b=2) %}{{ a if a > 1.5e3 else -b ** 2 }}{% endmacro %}
        {% set x = {'a': [1, (2,)]} %}{% if x.a not in y %}{{ m(1) }}{% elif z %}{% endif %}
        """,
        """
        {{ '%s-%02d' % (a, 1) }} {{ '{0}'.format(a) }} {{ a | regex_replace('(x)', '\\\\1') }}
        {{ l | selectattr('a', 'eq', 1) | map(attribute='b') | join(',') }} {{ range(1, 3) }}
        {{ lookup('env', 'A') }} {{ a.split(',')[0] is version('1', '<') }} {{ a | indent(2) }}
        """);
  }

  @Property(seed = SEED)
  void convertsJinja(@ForAll("jinjaTemplates") String text) throws IOException {
    Path file = write("t.j2", text);
    Converter converter = new Converter(MODULES);

    converter.convert(file);

    assertThat(converter.converted().size() + converter.copied().size()).isOne();
  }

  @Provide
  Arbitrary<String> vaultTexts() throws IOException {
    return Mutations.of(Files.readString(Path.of("src/test/resources/vault/prod-1.2.yml")));
  }

  @Property(seed = SEED, tries = 300)
  void neverDecryptsToOtherContent(@ForAll("vaultTexts") String text) {
    Diagnostics problems = new Diagnostics();
    Vault vault = new Vault(List.of(new VaultPassword("prod", Secret.of("other-prod-pw"))));

    Optional<String> content = vault.decrypt(text, Place.NONE, problems);

    assertThat(problems.hasErrors()).isEqualTo(content.isEmpty());
    content.ifPresent(it ->
        assertThat(it)
            .isEqualTo("api_key: \"hunter2-käse\"\nnested:\n  list: [first-secret, 123456]\n"));
  }
}
