package dev.plumb.builtin.pkg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan;
import dev.plumb.host.files.EditedFile;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.TargetFile;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Repositories, their keys, and settings of package managers. */
class RepositoryModulesTest {

  private static final RemotePath MAIN = RemotePath.of("/etc/apt/sources.list");
  private static final String REPO = "deb [arch=amd64] https://u:p@apt.example.com/x  stable main";

  private final ModuleHarness<AptRepositoryModule.Spec, Map<RemotePath, String>> repository =
      ModuleHarness.of(new AptRepositoryModule());
  private final ModuleHarness<Deb822RepositoryModule.Spec, Deb822RepositoryModule.State> deb822 =
      ModuleHarness.of(new Deb822RepositoryModule());
  private final ModuleHarness<AptKeyModule.Spec, AptKeyModule.State> key =
      ModuleHarness.of(new AptKeyModule()).withReadOnly("/bin/sh");
  private final ModuleHarness<YumRepositoryModule.Spec, EditedFile> yum =
      ModuleHarness.of(new YumRepositoryModule());
  private final ModuleHarness<DebconfModule.Spec, DebconfModule.State> debconf =
      ModuleHarness.of(new DebconfModule()).withReadOnly("/bin/sh");
  private final ModuleHarness<DpkgSelectionsModule.Spec, String> selections =
      ModuleHarness.of(new DpkgSelectionsModule());
  private final ModuleHarness<RpmKeyModule.Spec, Boolean> rpmKey =
      ModuleHarness.of(new RpmKeyModule()).withReadOnly("/bin/sh");

  @Test
  void addsARepository() {
    repository
        .plan("{repo: '%s', update_cache: false}".formatted(REPO), Map.of(MAIN, "deb x y z\n"))
        .describes("repository: absent -> deb [arch=amd64] https://apt.example.com/... stable main")
        .needs(
            """
            repository: absent -> present
              write /etc/apt/sources.list.d/apt_example_com_x.list
                |deb [arch=amd64] https://u:p@apt.example.com/x stable main
            """);
    repository
        .plan(
            "repo: '%s'".formatted(REPO), Map.of(MAIN, REPO.replace("  ", " ") + " # a comment\n"))
        .isInSync();
  }

  @Test
  void removesARepositoryEverywhere() {
    repository
        .plan(
            "{repo: deb a b c, state: absent}",
            Map.of(
                MAIN,
                "deb a b c\ndeb x y z\n",
                RemotePath.of("/etc/apt/sources.list.d/a.list"),
                "deb  a b c\n"))
        .needs(
            """
            repository in /etc/apt/sources.list: present -> absent
              write /var/lib/apt/plumb-pending-2735d9b7386f (empty)
              write /etc/apt/sources.list
                |deb x y z
            repository in /etc/apt/sources.list.d/a.list: present -> absent
              run rm -f /etc/apt/sources.list.d/a.list
            package lists: as they are -> current
              run apt-get -q -o APT::Update::Error-Mode=any update
              run touch -c /var/lib/apt/lists
              run rm -f /var/lib/apt/plumb-pending-2735d9b7386f
            """);
  }

  @Test
  void namesTheMarkerWithoutThePassword() {
    assertThat(repository.read("repo: deb https://u:p@a/ b c").marker())
        .isEqualTo(repository.read("repo: deb https://a/ b c").marker())
        .isNotEqualTo(repository.read("repo: deb https://a/ b d").marker());
  }

  @Test
  void comparesKeysByTheirEnd() {
    AptKeyModule.State trusted = new AptKeyModule.State(Set.of("AAAA1111BBBB2222"), Set.of());
    AptKeyModule.Spec spec = key.read("{id: '0xBBBB2222', url: 'https://example.com/k'}");

    assertThat(AptKeyModule.parse(spec, Exec.Exited.of(0, "AAAA1111BBBB2222\n\n", "")))
        .isEqualTo(Reading.of(new AptKeyModule.State(trusted.trusted(), Set.of("BBBB2222"))));
    key.plan(spec, new AptKeyModule.State(trusted.trusted(), Set.of("BBBB2222"))).isInSync();
    key.plan(spec, new AptKeyModule.State(Set.of(), Set.of("BBBB2222")))
        .needs(
            """
            key BBBB2222: absent -> present
              run add key url https://example.com/k /etc/apt/trusted.gpg.d/BBBB2222.gpg BBBB2222
            """);
  }

  private static EditedFile repoFile(String text) {
    return new EditedFile(
        new TextFile.Present(Bytes.utf8(text)),
        new TargetFile(
            new FileEntry.Regular(FileAttributes.ofNewFile(FileMode.of("0644"))),
            new FileEntry.Directory(FileAttributes.ofNewFile(FileMode.of("0755"))),
            Optional.empty()));
  }

  @Test
  void replacesTheSectionOfARepository() {
    yum.plan(
            "{name: b, description: B, baseurl: 'https://b', gpgcheck: true}",
            repoFile("[a]\nname = A\n\n[b]\nname = old\nx = y\n\n[c]\nname = C\n"))
        .needs(
            """
            content: sha256:6367cf6f9296 -> sha256:5f706c7ed141
              write /etc/yum.repos.d/b.repo
                |[a]
                |name = A
                |
                |[b]
                |name = B
                |baseurl = https://b
                |gpgcheck = 1
                |
                |[c]
                |name = C
            """);
    yum.plan("{name: a, state: absent}", repoFile("[b]\nname = B\n")).isInSync();
  }

  @Test
  void answersAQuestion() {
    assertThat(DebconfModule.parse(Exec.Exited.of(0, "0 Europe\n", "")))
        .isEqualTo(Reading.of(new DebconfModule.State(Optional.of("Europe"))));
    assertThat(DebconfModule.parse(Exec.Exited.of(0, "10 x/y doesn't exist\n", "")))
        .isEqualTo(Reading.of(new DebconfModule.State(Optional.empty())));
    debconf
        .plan(
            "{name: tzdata, question: tzdata/Areas, vtype: select, value: ' Europe '}",
            new DebconfModule.State(Optional.of("Europe")))
        .isInSync();
    debconf
        .plan(
            "{name: tzdata, question: tzdata/Areas, vtype: select, value: Europe}",
            new DebconfModule.State(Optional.empty()))
        .needs(
            """
            tzdata/Areas: none -> set
              run when dpkg is free, debconf-set-selections
            """);
  }

  @Test
  void holdsAPackage() {
    selections
        .plan("{name: docker-ce, selection: hold}", "install")
        .needs(
            """
            selection: install -> hold
              run when dpkg is free, dpkg --set-selections
            """);
  }

  @Test
  void holdsOnlyKnownPackages() {
    assertThat(
            DpkgSelectionsModule.parse(
                Exec.Exited.of(1, "", "dpkg-query: no packages found matching x\n")))
        .isEqualTo(Reading.of(""));
    selections
        .plan("{name: x, selection: hold}", "")
        .isBlocked("Package is not installed")
        .fixableByEarlierTask();
  }

  @Test
  void importsAKeyOfRpm() {
    rpmKey
        .plan("key: https://example.com/k", false)
        .needs(
            """
            trusted: no -> yes
              run rpm --import https://example.com/k
            """);
    rpmKey.plan("{key: 12345678, state: absent}", false).isInSync();
  }

  @Test
  void keepsARepositoryInDeb822Format() {
    String task =
        "{name: Docker CE, uris: 'https://x.example/debian', suites: bookworm, components:"
            + " [stable], signed_by: 'https://x.example/gpg', enabled: true}";
    String text =
        """
        Components: stable
        Enabled: yes
        X-Repolib-Name: Docker CE
        Signed-By: /etc/apt/keyrings/docker-ce.gpg
        Suites: bookworm
        Types: deb
        URIs: https://x.example/debian
        """;

    deb822
        .plan(task, new Deb822RepositoryModule.State("", "", false))
        .needs(
            """
            key: absent -> present
              run mkdir /etc/apt/keyrings
              run download key https://x.example/gpg /etc/apt/keyrings/docker-ce.gpg
            repository: absent -> present
              write /etc/apt/sources.list.d/docker-ce.sources
                |%s
            """
                .formatted(text.strip().replace("\n", "\n    |")));
    deb822.plan(task, new Deb822RepositoryModule.State(text, "", true)).isInSync();
    deb822
        .plan("{name: Docker CE, state: absent}", new Deb822RepositoryModule.State(text, "", true))
        .needs(
            """
            repository: present -> absent
              run rm -f /etc/apt/sources.list.d/docker-ce.sources
            key: present -> absent
              run rm -f /etc/apt/keyrings/docker-ce.gpg
            """);
  }

  @Test
  void limitsThePackagesOfARepository() {
    String task = "{name: x, uris: 'http://a', suites: s/, %s}";
    String rest = "X-Repolib-Name: x\nSuites: s/\nTypes: deb\nURIs: http://a\n";

    Map.of("include: [a, b]", "Include: a b\n", "exclude: c", "Exclude: c\n")
        .forEach((argument, field) -> {
          String text = field + rest;
          deb822
              .plan(task.formatted(argument), new Deb822RepositoryModule.State("", "", false))
              .needs(
                  """
                  repository: absent -> present
                    write /etc/apt/sources.list.d/x.sources
                      |%s
                  """
                      .formatted(text.strip().replace("\n", "\n    |")));
          deb822
              .plan(task.formatted(argument), new Deb822RepositoryModule.State(text, "", false))
              .isInSync();
        });
  }

  @Test
  void writesNoEntryThatAptCannotRead() {
    Deb822RepositoryModule.State none = new Deb822RepositoryModule.State("", "", false);

    repository
        .plan("repo: deb [a=b c=d] http://a stable", Map.of())
        .isBlocked("Invalid repository");
    repository.plan("repo: deb http://a ./ main", Map.of()).isBlocked("Invalid repository");
    repository.plan("repo: deb http://a b", Map.of(MAIN, "deb http://a b\n")).isInSync();
    deb822.plan("{name: a, uris: 'http://a', suites: b}", none).isBlocked("Invalid repository");
    assertThat(AptEntries.mistakeIn("deb cdrom:[Debian 12 DVD]/ bookworm main")).isEmpty();
    assertThat(AptEntries.mistakeIn("deb [a=b] http://a /")).isEmpty();
  }

  @Test
  void writesTheKeyOfARepository() {
    deb822
        .plan(
            "{name: x, uris: u, suites: s/, signed_by: \"-----BEGIN PGP PUBLIC KEY BLOCK-----\\n"
                + "ab\"}",
            new Deb822RepositoryModule.State(
                """
                X-Repolib-Name: x
                Signed-By: /etc/apt/keyrings/x.asc
                Suites: s/
                Types: deb
                URIs: u
                """,
                "",
                false))
        .needs(
            """
            key: absent -> present
              run mkdir /etc/apt/keyrings
              write /etc/apt/keyrings/x.asc
                |-----BEGIN PGP PUBLIC KEY BLOCK-----
                |ab
            """);
  }

  @Test
  void joinsTheChoicesOfAnAnswer() {
    debconf
        .plan(
            "{name: locales, question: locales/all, vtype: multiselect, value: [de, en]}",
            new DebconfModule.State(Optional.of("de, en")))
        .isInSync();
  }

  @Test
  void findsAPpaByTheReleaseOfUbuntu() {
    var spec = repository.read("{repo: 'ppa:acme'}");
    Map<RemotePath, String> files =
        new TreeMap<>(Map.of(Ppa.OS_RELEASE, "VERSION_CODENAME=wilma\nUBUNTU_CODENAME=noble\n"));

    assertThat(repository.module().plan(spec, files).toString())
        .contains("acme-ubuntu-ppa.asc", "ppa_acme_noble.list");
    files.put(
        RemotePath.of("/etc/apt/sources.list"),
        "deb https://ppa.launchpadcontent.net/acme/ppa/ubuntu noble main\n");
    assertThat(repository.module().plan(spec, files)).isInstanceOf(Plan.InSync.class);
  }
}
