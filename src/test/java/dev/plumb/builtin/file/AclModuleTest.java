package dev.plumb.builtin.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.file.AclModule.Found;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AclModuleTest {

  private static final List<String> LIST = List.of("user::rw-", "group::r--", "other::r--");

  private final ModuleHarness<AclModule.Spec, Found> acl =
      ModuleHarness.of(new AclModule()).withReadOnly("getfacl").withReadOnly("setfacl");

  @Test
  void addsAndRemovesEntries() {
    Found found = new Found(Optional.of(LIST), false);
    acl.plan("{path: /x, etype: user, entity: joe, permissions: rX, state: present}", found)
        .needs(
            """
            user:joe:rX: absent -> present
              run setfacl --modify user:joe:rX /x
            """);
    acl.plan(
            "{path: /x, entry: 'group:adm:r', default: true, recursive: true, state: absent}",
            found)
        .needs(
            """
            default:group:adm: present -> absent
              run setfacl --remove default:group:adm /x
            """);
    acl.plan("{path: /x, entry: 'group:adm:r', state: present}", new Found(Optional.of(LIST), true))
        .isInSync();
  }

  @Test
  void asksSetfaclWhatItWouldChange() {
    var probe = acl.module().probe(acl.read("{path: /x, entry: 'u:joe:r', state: present}"));
    Exec list = Exec.Exited.of(0, String.join("\n", LIST) + "\n\n", "");

    assertThat(probe.read(List.of(list, Exec.Exited.of(0, "/x: *,*\n", ""))))
        .isEqualTo(Reading.of(new Found(Optional.of(LIST), true)));
    assertThat(
            probe.read(
                List.of(
                    list, Exec.Exited.of(0, "/x: u::rw-,u:joe:r--,g::r--,m::r--,o::r--,*\n", ""))))
        .isEqualTo(Reading.of(new Found(Optional.of(LIST), false)));
    Exec missing = Exec.Exited.of(1, "", "getfacl: /x: No such file or directory\n");
    assertThat(probe.read(List.of(missing, missing)))
        .isEqualTo(Reading.of(new Found(Optional.empty(), true)));
  }

  @Test
  void readsTheList() {
    Found found = new Found(Optional.of(LIST), true);
    acl.plan("path: /x", found).isInSync();
    assertThat(acl.module().result(acl.read("path: /x"), found, List.of()))
        .containsEntry("acl", Value.texts(LIST));
    acl.plan("path: /x", new Found(Optional.empty(), true)).isBlocked("File does not exist");
  }
}
