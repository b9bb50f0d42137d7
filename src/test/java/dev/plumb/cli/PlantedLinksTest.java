package dev.plumb.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.Needs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What tasks of root do in a directory of another user, who has put links to root's files where
 * they will write: they leave root's files unchanged, and copy no secret to where others can read
 * it. {@code system-tests/hosts/attack} shows the same with links that appear in the meantime.
 */
@Tag("slow")
class PlantedLinksTest {

  private static final int NOBODY = 65534;

  @TempDir private Path folder;

  @BeforeEach
  void plant() throws Exception {
    Needs.root();
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    sh(
        """
        mkdir -p root/etc shared out tree/conf repository
        echo 'root:TOPSECRET:1' >root/secret
        chmod 600 root/secret
        ln -s "$PWD/root/secret" shared/conf
        ln -s "$PWD/root/new" shared/new
        ln -s "$PWD/root/etc" shared/etc
        echo new | tee tree/new tree/conf/secret >tree/secret
        mkdir tree/etc && echo new >tree/etc/passwd
        tar -cf tree.tar -C tree . && (cd tree && zip -qr ../tree.zip .)
        cd repository && git init -q . && echo new >passwd && git add . &&
          git -c user.name=a -c user.email=a@example.com commit -qm new
        """);
    Files.setAttribute(folder.resolve("shared"), "unix:uid", NOBODY);
  }

  private String sh(String script) throws Exception {
    Process process =
        new ProcessBuilder("sh", "-ec", script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(out).isZero();
    return out;
  }

  private String rootsFiles() throws Exception {
    return sh(
        """
        find root -printf '%p %y %m %U:%G %n %l\\n' | sort
        find root -type f -exec sha256sum {} + | sort
        getcap -r root
        """);
  }

  private String apply(String task) throws IOException {
    Path playbook = folder.resolve("site.yml");
    Files.writeString(
        playbook,
        """
        - hosts: localhost
          connection: local
          gather_facts: false
          tasks:
            - {ignore_errors: true, loop: [conf, new, etc], vars: {at: "DIR/shared/${item}"}, TASK}
        """
            .replace("TASK", task)
            .replace("DIR", folder.toString()));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    InProcess.run(
        new PrintStream(out, true, StandardCharsets.UTF_8),
        "apply",
        playbook.toString(),
        "--lock-timeout",
        "600");
    return out.toString(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "copy: {content: x, dest: '${at}', backup: true}",
        "copy: {src: tree/, dest: 'DIR/shared', mode: '0666'}",
        "copy: {src: '${at}', remote_src: true, dest: 'DIR/out/', mode: '0644'}",
        "lineinfile: {path: '${at}', line: x, create: true}",
        "blockinfile: {path: '${at}', block: x, create: true}",
        "replace: {path: '${at}', regexp: root, replace: x}",
        "ini_file: {path: '${at}', section: s, option: o, value: x}",
        "file: {path: '${at}', state: touch, mode: '0666'}",
        "file: {path: '${at}/a', state: directory}",
        "capabilities: {path: '${at}', capability: 'cap_setuid+ep'}",
        "authorized_key: {user: nobody, path: '${at}', manage_dir: false, key: ssh-ed25519 AAAA x}",
        "known_hosts: {path: '${at}', name: h, key: h ssh-ed25519 AAAA}",
        "pam_limits: {dest: '${at}', domain: a, limit_type: soft, limit_item: nofile, value: '1'}",
        "htpasswd: {path: '${at}', name: u, password: p, owner: nobody}",
        "openssl_privatekey: {path: '${at}', type: ECC, curve: secp256r1, force: true}",
        "openssh_keypair: {path: '${at}', type: ed25519, force: true}",
        "git_config: {scope: file, file: '${at}', name: user.name, value: x}",
        "git: {repo: 'DIR/repository', dest: '${at}', force: true}",
        "assemble: {src: 'DIR/shared', dest: 'DIR/out/all'}",
        "archive: {path: '${at}', dest: 'DIR/out/one.gz'}",
        "archive: {path: 'DIR/shared', dest: 'DIR/out/all', format: tar}",
        "archive: {path: 'DIR/shared', dest: 'DIR/out/all', format: zip}",
        "unarchive: {src: tree.tar, dest: 'DIR/shared', mode: '0666'}",
        "unarchive: {src: tree.zip, dest: 'DIR/shared', mode: '0666'}",
        "unarchive: {src: tree.tar, dest: '${at}'}",
        "synchronize: {src: tree/, dest: 'DIR/shared', delete: true}",
        "tempfile: {path: '${at}', state: directory}",
      })
  void leaveRootsFilesUnchanged(String task) throws Exception {
    String before = rootsFiles();

    String out = apply(task);

    assertThat(rootsFiles()).as(out).isEqualTo(before);
    assertThat(
            sh(
                "find shared out -type f '(' -user nobody -o -perm /o+r ')' -exec sh -c 'zcat -f \"$1\" 2>/dev/null | grep -q TOPSECRET' - {} ';' -print"))
        .as(out)
        .isEmpty();
  }

  /** A tree in which nothing is a link of somebody else is treated as everywhere else. */
  @Test
  void unpackIntoADirectoryOfAnotherUser() throws Exception {
    sh("rm shared/*; mkdir shared/etc; chown -R nobody shared");

    String out = apply("unarchive: {src: tree.tar, dest: 'DIR/shared', owner: nobody}");

    assertThat(sh("cd shared && find . -type f -printf '%p %u\\n' | sort"))
        .as(out)
        .isEqualTo("./conf/secret nobody\n./etc/passwd nobody\n./new nobody\n./secret nobody\n");
  }
}
