package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ansible content gets a warning if, and only if, Ansible would leave another host. */
@Tag("slow")
class DifferencesFromAnsibleTest {

  private static final String WARNING = "Result differs from Ansible's";
  private static final String KEY =
      "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFh";

  private final Path folder;
  private final Project project;

  DifferencesFromAnsibleTest(@TempDir Path folder) {
    this.folder = folder;
    project = new Project(folder);
    Needs.programs("git", "openssl");
  }

  private String check(String preparation, String task, String... options) throws IOException {
    Process shell = new ProcessBuilder("sh", "-ec", preparation).directory(folder.toFile()).start();
    assertThat(shell.onExit().join().exitValue()).isZero();
    String tasks =
        "- "
            + task.replace("~", folder + "/")
                .replace("KEY", KEY)
                .replace("SELF", System.getProperty("user.name"));
    assertThat(project.run("check", tasks, options)).as(project::output).isIn(0, 2);
    return project.output();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          touch f | file: {path: ~l, src: ~f, state: link, owner: daemon} | to which the link leads
          touch f | file: {path: ~l, src: ~f, state: link, owner: daemon, follow: false} |
          touch f | file: {path: ~l, src: ~f, state: link, owner: SELF} |
          mkdir d; touch f; ln -s ../f d | file: {path: ~d, state: directory, recurse: true, owner: daemon} | follows links out of
          mkdir d; touch f; ln -s ../f d | file: {path: ~d, state: directory, recurse: true, mode: '0750'} | follows links out of
          mkdir d; touch f; ln -s ../f d | file: {path: ~d, state: directory, recurse: true, owner: SELF} |
          mkdir d; touch d/f; ln -s f d/l; ln -s ../no d | file: {path: ~d, state: directory, recurse: true, owner: daemon} |
          mkdir -m 755 d | authorized_key: {user: SELF, key: KEY, path: ~d/keys} | with the mode 0700
          mkdir -m 700 d | authorized_key: {user: SELF, key: KEY, path: ~d/keys} |
          mkdir -m 755 d | authorized_key: {user: SELF, key: KEY, path: ~d/keys, manage_dir: false} |
          touch f; ln -s f l | ini_file: {path: ~l, section: a, option: b, value: c} | is a symbolic link
          touch f; ln -s f l | ini_file: {path: ~l, section: a, option: b, value: c, follow: true} |
          touch f | ini_file: {path: ~f, section: a, option: b, value: c} |
          mkdir s; echo a >s/a; touch f; ln -s f l | assemble: {src: ~s, dest: ~l} | is a symbolic link
          mkdir s; echo a >s/a; cp s/a f; ln -s f l | assemble: {src: ~s, dest: ~l} |
          mkdir s; echo a >s/a; touch f; ln -s f l | assemble: {src: ~s, dest: ~l, remote_src: false} |
          mkdir s; echo a >s/a; touch f | assemble: {src: ~s, dest: ~f} |
          mkdir s; echo a >s/a | assemble: {src: ~s, dest: ~f} |
          mkdir s d; echo a >s/a; touch d/f; ln -s d l | assemble: {src: ~s, dest: ~l/f} |
          printf 'h ssh-ed25519 %s\\n' AAAA BBBB >f | known_hosts: {path: ~f, name: h, key: h KEY} | several keys
          echo h ssh-ed25519 AAAA >f | known_hosts: {path: ~f, name: h, key: h KEY} |
          printf 'a\\r\\nb\\r\\n' >t.j2 | template: {src: ~t.j2, dest: ~f} |
          echo auth required a.so x >s | pamd: {path: ~, name: s, type: auth, control: required, module_path: a.so, module_arguments: []} | plumb leaves them
          echo auth required a.so >s | pamd: {path: ~, name: s, type: auth, control: required, module_path: a.so, module_arguments: []} |
          echo auth required a.so x >s | pamd: {path: ~, name: s, type: auth, control: required, module_path: a.so, new_control: optional} |
          echo auth required a.so x >s | pamd: {path: ~, name: s, type: auth, control: required, module_path: a.so, module_arguments: '{{ omit }}'} |
          echo auth required a.so x >s | pamd: {path: ~, name: s, type: auth, control: required, module_path: a.so, module_arguments: ''} |
          echo '<r><a/><a/></r>' >x | xml: {path: ~x, xpath: /r/a, add_children: [b]} | only to the last
          echo '<r><a/></r>' >x | xml: {path: ~x, xpath: /r/a, add_children: [b]} |
          echo '<r><a/><a/></r>' >x | xml: {path: ~x, xpath: /r/a, add_children: [b], insertafter: true} |
          mkdir -m 755 s; touch s/f; mkdir -m 750 d | synchronize: {src: ~s/, dest: ~d} | the mode 0755 of its source; plumb leaves it 0750
          mkdir -m 755 s s/u d; touch s/f; mkdir -m 700 d/u | synchronize: {src: ~s/, dest: ~d} | d/u the mode 0755
          mkdir -m 755 s d; touch s/f; mkdir -m 700 s/u; mkdir -m 755 d/u | synchronize: {src: ~s/, dest: ~d} |
          mkdir -m 755 s; touch s/f; mkdir -m 750 d | synchronize: {src: ~s/, dest: ~d, perms: false} |
          mkdir -m 755 s; mkdir -m 750 d | synchronize: {src: ~s/, dest: ~d} |
          mkdir -m 750 s; touch s/f | synchronize: {src: ~s/, dest: ~d} |
          openssl genpkey -algorithm ed25519 -out k | openssl_privatekey: {path: ~k, state: absent, backup: true} | keeps a backup
          touch c | x509_certificate: {path: ~c, state: absent, backup: true} | keeps a backup
          touch c | openssl_csr: {path: ~c, state: absent, backup: true} | keeps a backup
          touch c | openssl_csr: {path: ~c, state: absent} |
          true | user: {name: plumb-no-such, password: ''} | locks the password
          true | user: {name: plumb-no-such, password: '!'} |
          """)
  void warnsWhereTheHostWouldDiffer(String preparation, String task, String words)
      throws IOException {
    String output = check(preparation, task, "--ansible");

    if (words == null) {
      assertThat(output).doesNotContain(WARNING);
    } else {
      assertThat(output).contains(WARNING, words);
    }
  }

  @Test
  void warnsOfACheckoutOnAnotherBranchUnlessTheTaskNamesOne() throws IOException {
    String clone =
        "git init -qb main r; git -C r -c user.name=a -c user.email=a@b commit -qm a --allow-empty;"
            + " git -C r branch next; git clone -qb next r c";

    assertThat(check(clone, "git: {repo: ~r, dest: ~c}", "--ansible")).contains("default branch");
    assertThat(check("true", "git: {repo: ~r, dest: ~c, version: main}", "--ansible"))
        .doesNotContain(WARNING);
  }

  @Test
  void staysSilentInAPlumbProject() throws IOException {
    assertThat(check("touch f", "file: {path: ~l, src: ~f, state: link, owner: daemon}"))
        .doesNotContain(WARNING);
  }
}
