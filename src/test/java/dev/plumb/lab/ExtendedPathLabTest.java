package dev.plumb.lab;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The PATH of a login user other than root has no sbin directory. */
@OnTheLab
class ExtendedPathLabTest {

  @Test
  void findsSystemProgramsOnlyInAPathThatExtendsTheFact(@TempDir Path directory) {
    String tasks =
        """
        - setup:
        - assert: {that: "!ansible_env.PATH?contains('sbin')"}
        - shell: command -v useradd
          become: true
          environment: {PATH: "/opt/bin:${ansible_env.PATH}"}
        - shell: test "$PATH" = /bin
          environment: {PATH: /bin}
        """;

    LabHosts.apply(directory, "node0", tasks, "-e", "ansible_user=deploy").endedWith(0);
  }
}
