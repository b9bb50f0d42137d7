package dev.plumb.builtin.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Arguments that would give a member other settings than its task states. */
class EtcdSpecTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          settings: {PATH: /tmp}                     | etcd's environment variables
          settings: {ETCD_LOGGER: "a\\nETCD_NAME=b"} | settings of one line
          settings: {ETCD_DATA_DIR: /srv/other}      | has an argument for ETCD_DATA_DIR
          cert_file: /tls/member.crt                 | a certificate and its key together
          peer_cert_file: /tls/member.crt            | a certificate and its key together
          """)
  void rejects(String argument, String problem) {
    assertThatThrownBy(() -> Specs.spec(1, argument)).hasMessageContaining(problem);
  }

  @Test
  void rejectsANameThatWouldSplitTheListOfPeers() {
    assertThatThrownBy(() -> Specs.read(Specs.yaml(1).replace("node1", "a,b")))
        .hasMessageContaining("of letters, digits");
  }
}
