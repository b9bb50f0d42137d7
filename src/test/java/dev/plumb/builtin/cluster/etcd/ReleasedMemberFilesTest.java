package dev.plumb.builtin.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A host with the files of the first release is in sync. */
class ReleasedMemberFilesTest {

  private static String sample(String name) throws IOException {
    return Files.readString(Path.of("src/test/resources/released/hosts", name));
  }

  @Test
  void neitherRewritesNorRestarts() throws IOException {
    EtcdSpec spec = Specs.spec(1, "");
    String unit = sample("etcd.service").replace("SETTINGS", spec.settingsFile().toString());
    String wanted = MemberConfig.render(spec, new EtcdVersion(3, 4, 23), Map.of(), false);
    Iterator<String> comments = sample("etcd-comments").lines().iterator();
    String settings = Pattern.compile("(?m)^#.*").matcher(wanted).replaceAll(_ -> comments.next());
    HostState plain = HostState.ofUnit(true, true, false);
    Function<String, HostState> probed =
        text ->
            MemberConfig.reworded(
                new HostState(
                    plain.version(),
                    true,
                    true,
                    false,
                    Optional.of(text),
                    Optional.of(settings),
                    MemberConfig.environment(settings, text),
                    false,
                    plain.data(),
                    plain.status(),
                    plain.journal()),
                spec);
    Map<String, String> environment = MemberConfig.environment(wanted, MemberConfig.unit(spec));

    assertThat(probed.apply(unit).unitFile()).contains(MemberConfig.unit(spec));
    assertThat(probed.apply(unit).settings()).contains(wanted);
    assertThat(MemberConfig.needRestart(probed.apply(unit).environment(), environment)).isFalse();
    assertThat(
            MemberConfig.needRestart(
                probed.apply(unit.replace("65536", "1")).environment(), environment))
        .isTrue();
  }
}
