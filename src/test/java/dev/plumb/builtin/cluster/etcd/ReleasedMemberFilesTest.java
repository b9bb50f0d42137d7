package dev.plumb.builtin.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.value.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A host with the files of the first release does not restart. */
class ReleasedMemberFilesTest {

  private static String sample(String name) throws IOException {
    return Files.readString(Path.of("src/test/resources/released/hosts", name));
  }

  /** The digest covers the path of the settings, which the sample leaves open. */
  private static String withDigest(String unit) {
    String covered = unit.substring(unit.indexOf("[Unit]"), unit.indexOf("# What a running"));
    return unit.replace("0123456789ab", Bytes.utf8(covered).sha256().hex().substring(0, 12));
  }

  @Test
  void restartsOnlyForMoreThanComments() throws IOException {
    EtcdSpec spec = Specs.spec(1, "");
    String sample = sample("etcd.service").replace("SETTINGS", spec.settingsFile().toString());
    String unit = withDigest(sample);
    String wanted = MemberConfig.render(spec, new EtcdVersion(3, 4, 23), Map.of(), false);
    Iterator<String> comments = sample("etcd-comments").lines().iterator();
    String settings = Pattern.compile("(?m)^#.*").matcher(wanted).replaceAll(_ -> comments.next());
    HostState plain = HostState.ofUnit(true, true, false);
    Function<String, HostState> probed =
        text ->
            MemberConfig.ignoringComments(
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
    assertThat(MemberConfig.environment(settings, ""))
        .isEqualTo(MemberConfig.environment(wanted, ""));
    String edited = MemberConfig.unit(spec) + "# by hand\n";
    assertThat(probed.apply(edited).unitFile()).contains(edited);
    assertThat(MemberConfig.needRestart(probed.apply(unit).environment(), environment)).isFalse();
    assertThat(
            MemberConfig.needRestart(
                probed.apply(withDigest(sample.replace("65536", "1"))).environment(), environment))
        .isTrue();
  }
}
