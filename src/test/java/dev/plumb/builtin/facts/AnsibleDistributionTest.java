package dev.plumb.builtin.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnsibleDistributionTest {

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          ID=sles;VERSION_ID=15.6, SLES|15.6|15|6|Suse
          ID=centos;NAME=CentOS Stream;VERSION_ID=9, CentOS|9|9|Stream|RedHat
          ID=centos;VERSION_ID=7;VERSION=7 (Core);>centos;CentOS Linux release 7.9.2009, CentOS|7.9|7|Core|RedHat
          ID=rhel;VERSION_ID=9.4;VERSION=9.4 (Plow), RedHat|9.4|9|Plow|RedHat
          ID=openEuler;NAME=openEuler;VERSION_ID=22.03, openEuler|22.03|22|NA|RedHat
          ID=devuan;VERSION_ID=5;VERSION_CODENAME=daedalus, Devuan|5|5|daedalus|Debian
          ID=kali;ID_LIKE=debian;VERSION_ID=2025.1;>lsb-release;DISTRIB_RELEASE=kali-rolling, Kali|2025.1|2025|kali-rolling|Debian
                ID=arch, Archlinux|NA|NA|NA|Archlinux
          """)
  void hasAnsiblesValues(String lines, String expected) {
    assertThat(facts(lines.replace(';', '\n'))).isEqualTo(expected);
  }

  static String facts(String osRelease) {
    HostFacts host =
        HostFacts.of(FactSections.parse(("os\n" + osRelease + "\n").replace("\n>", "\n\036")));
    Map<String, Value> facts = new HashMap<>(host.facts());
    host.distribution().correct(facts);
    return Stream.of(
            "distribution",
            "distribution_version",
            "distribution_major_version",
            "distribution_release",
            "os_family")
        .map(name -> String.valueOf(facts.get("ansible_" + name)))
        .collect(Collectors.joining("|"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"dnf5", "atomic_container"})
  void namesNewerPackageManagers(String manager) {
    HostFacts host =
        HostFacts.of(FactSections.parse("os\nID=fedora\n\036packages\ndnf\n\036marks\n" + manager));
    Map<String, Value> facts = new HashMap<>(host.facts());

    host.distribution().correct(facts);

    assertThat(facts).containsEntry("ansible_pkg_mgr", Value.text(manager));
  }
}
