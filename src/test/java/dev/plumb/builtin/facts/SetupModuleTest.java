package dev.plumb.builtin.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.ModuleHarness;
import dev.plumb.module.TestValues;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SetupModuleTest {

  /** Taken from a Debian 12, with {@code >} in place of the mark. */
  private static final String HOST =
      """
      >env
      HOME=/home/deploy
      MOTD=two
       lines
      >date
      2026 12 18 06 32 44 1797571964 CET +0100 Friday 5 50
      >bits
      64
      >uname
      Linux node2 6.1.0-18-amd64 x86_64
      >os
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      NAME="Debian GNU/Linux"
      VERSION_ID="12"
      VERSION_CODENAME=bookworm
      ID=debian
      >debian
      12.15
      >cpu
      processor	: 0
      processor	: 1
      MemTotal:       24660432 kB
      MemFree:         1055104 kB
      SwapTotal:             0 kB
      SwapFree:              0 kB
      >user
      uid=1001(deploy) gid=1002(staff) groups=1002(staff)
      >ip
      1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever
      1: lo    inet6 ::1/128 scope host noprefixroute \\       valid_lft forever
      2: host0    inet 192.168.199.110/24 brd 192.168.199.255 scope global host0\\       valid_lft
      2: host0    inet 10.1.2.3/8 scope global host0\\       valid_lft forever
      4: veth12@if3    inet 10.9.9.9/32 scope global veth12\\       valid_lft forever
      >route
      default via 192.168.199.1 dev host0 proto static
      >route6
      default via 2001:db8::1 dev host0 metric 1024
      >ip
      2: host0    inet6 fe80::2/64 scope link
      2: host0    inet6 2001:db8::2/64 scope global
      >passwd
      deploy:x:1001:1002:Deployer:/home/deploy:/bin/zsh
      >files
      /sys/class/net/host0/address:52:54:00:12:34:56
      /sys/class/net/host0/mtu:1500
      /sys/class/net/host0/type:1
      /sys/class/net/host0/operstate:up
      /sys/class/net/lo/address:00:00:00:00:00:00
      /sys/class/net/lo/mtu:65536
      /sys/block/vda/size:41943040
      /sys/block/vda/queue/scheduler:[mq-deadline] none
      /sys/block/vda/vda1/start:2048
      /sys/block/vda/vda1/size:2097152
      /sys/class/dmi/id/sys_vendor:QEMU
      /proc/cmdline:ro console=tty0 console=ttyS0
      /proc/uptime:81.9 150.2
      >links
      lrwxrwxrwx 1 0 0 10 Dec 18 06:30 /dev/disk/by-uuid/f1d2 → ../../vda1
      >usage
      4096 100 25 50 40 /my files
      >uuids
      /dev/vda1 f1d2
      >resolver
      nameserver 192.0.2.53
      search a.example b.example
      options ndots:2 rotate
      >local /etc/ansible/facts.d/app.fact
      [main]
      Role = primary
      >local /etc/ansible/facts.d/disks.fact
      {"count": 2}
      >local /etc/ansible/facts.d/broken.fact
      no section
      >machine
      0123456789abcdef0123456789abcdef
      >init
      systemd
      >systemd
      yes
      >packages
      apt
      >virtual
      systemd-nspawn
      >selinux
      1
      >selinux-config
      SELINUX=enforcing
      SELINUXTYPE=targeted
      >mounts
      proc /proc proc rw 0 0
      /dev/vdb /my\\040files ext4 ro 0 0
      /dev/vda1 /my\\040files ext4 rw,noatime 0 0
      >python
      /usr/bin/python3
      Python 3.11.2
      >names
      192.168.199.110 node2.example.org node2
      """
          .replace('>', '\036')
          .replace('→', '>')
          .replace(" > ", " -> ");

  private final ModuleHarness<SetupModule.Spec, HostFacts> setup =
      ModuleHarness.of(new SetupModule());

  private Map<String, Value> facts(String yaml, String printed) {
    var spec = setup.read(yaml);
    return new SetupModule()
                .probe(spec)
                .read(List.of(Exec.Exited.of(0, printed, ""), Exec.Exited.of(0, "", "")))
            instanceof Reading.Observed<HostFacts>(HostFacts state)
        ? new SetupModule().facts(spec, state)
        : Map.of();
  }

  @Test
  void knowsTheEnvironmentAndTheTime() {
    Map<String, Value> facts = facts("{}", HOST);

    assertThat(facts.get("ansible_env"))
        .isEqualTo(TestValues.yaml("{HOME: /home/deploy, MOTD: \"two\\n lines\"}"));
    assertThat(facts.get("ansible_date_time"))
        .asString()
        .contains("date: 2026-12-18", "time: 06:32:44", "iso8601: 2026-12-18T05:32:44Z")
        .contains("iso8601_basic_short: 20261218T063244", "weekday: Friday", "tz: CET");
  }

  @Test
  void reportsThePathOfTheLogin() {
    String printed =
        HOST.replace("HOME=", "PATH=/bin:/sbin:/usr/local/sbin:/usr/sbin:/sbin\nHOME=");

    assertThat(
            ((Value.Entries) facts("{}", printed).getOrDefault("ansible_env", Value.Entries.EMPTY))
                .get("PATH"))
        .contains(Value.text("/bin:/sbin"));
  }

  @Test
  void marksBindMountsAndLeavesOutHiddenOnes() {
    String printed =
        HOST.replace(
            "\036python",
            "/dev/vdb /my\\040files xfs ro 0 0\n\036mountinfo\n9 1 8:1 /part /my\\040files ro - xfs /dev/vdb ro\n\036python");

    assertThat(facts("{}", printed).get("ansible_mounts"))
        .asString()
        .contains("/dev/vdb", "ro,bind")
        .doesNotContain("noatime");
  }

  @Test
  void usesAnsibleFactNames() {
    assertThat(facts("{}", HOST))
        .containsEntry("ansible_hostname", Value.text("node2"))
        .containsEntry("ansible_fqdn", Value.text("node2.example.org"))
        .containsEntry("ansible_domain", Value.text("example.org"))
        .containsEntry("ansible_distribution", Value.text("Debian"))
        .containsEntry("ansible_distribution_version", Value.text("12.15"))
        .containsEntry("ansible_distribution_major_version", Value.text("12"))
        .containsEntry("ansible_distribution_release", Value.text("bookworm"))
        .containsEntry("ansible_os_family", Value.text("Debian"))
        .containsEntry("ansible_kernel", Value.text("6.1.0-18-amd64"))
        .containsEntry("ansible_architecture", Value.text("x86_64"))
        .containsEntry("ansible_userspace_architecture", Value.text("x86_64"))
        .containsEntry("ansible_processor_vcpus", Value.number(2))
        .containsEntry("ansible_memtotal_mb", Value.number(24082))
        .containsEntry("ansible_user_id", Value.text("deploy"))
        .containsEntry("ansible_user_gid", Value.number(1002))
        .containsEntry("ansible_service_mgr", Value.text("systemd"))
        .containsEntry("ansible_pkg_mgr", Value.text("apt"))
        .containsEntry("ansible_virtualization_type", Value.text("systemd-nspawn"));
  }

  @Test
  void namesVirtualizationAsAnsibleDoesInItsContent() {
    setup.inAnsibleContent();

    Map.of(
            "systemd-nspawn",
            "container",
            "vmware",
            "VMware",
            "amazon",
            "kvm",
            "lxc",
            "lxc",
            "none",
            "NA")
        .forEach((detected, name) ->
            assertThat(facts("{}", HOST.replace("systemd-nspawn", detected)))
                .containsEntry("ansible_virtualization_type", Value.text(name)));
    assertThat(facts("{}", HOST.replace("systemd-nspawn", "none\n\036hypervisors\nkvm")))
        .containsEntry("ansible_virtualization_type", Value.text("kvm"))
        .containsEntry("ansible_virtualization_role", Value.text("host"));
  }

  @Test
  void knowsSoftwareAndFileSystems() {
    assertThat(facts("{}", HOST))
        .containsEntry("ansible_virtualization_role", Value.text("guest"))
        .containsEntry("ansible_python_version", Value.text("3.11.2"))
        .containsEntry(
            "ansible_python",
            TestValues.yaml(
                "{executable: /usr/bin/python3, type: cpython, version_info: [3, 11, 2, final, 0], version: {major: 3, minor: 11, micro: 2, releaselevel: final, serial: 0}}"))
        .containsEntry(
            "ansible_selinux",
            TestValues.yaml(
                "{status: enabled, mode: enforcing, config_mode: enforcing, type: targeted}"))
        .containsEntry(
            "ansible_mounts",
            TestValues.yaml(
                "[{device: /dev/vda1, mount: /my files, fstype: ext4, options: 'rw,noatime', dump: 0, passno: 0, uuid: f1d2,"
                    + " block_size: 4096, block_total: 100, block_available: 25, block_used: 75, size_total: 409600, size_available: 102400, inode_total: 50, inode_available: 40, inode_used: 10}]"));
    assertThat(facts("{}", HOST).get("ansible_lsb")).asString().contains("codename: bookworm");
  }

  @Test
  void readsLocalFactsAsIniOrJson() {
    assertThat(facts("{}", HOST).get("ansible_local"))
        .isEqualTo(
            TestValues.yaml(
                "{app: {main: {role: primary}}, disks: {count: 2}, broken: 'error loading facts as JSON or ini - please check content: /etc/ansible/facts.d/broken.fact'}"));
  }

  @Test
  void describesTheUserTheHardwareAndTheResolver() {
    Map<String, Value> facts = facts("{}", HOST);

    assertThat(facts)
        .containsAllEntriesOf(
            ((Value.Entries)
                    TestValues.yaml(
                        """
                        ansible_user_dir: /home/deploy
                        ansible_user_shell: /bin/zsh
                        ansible_processor_count: 2
                        ansible_processor_cores: 1
                        ansible_system_vendor: QEMU
                        ansible_product_name: NA
                        ansible_uptime_seconds: 81
                        ansible_distribution_file_variety: Debian
                        ansible_proc_cmdline: {ro: true, console: [tty0, ttyS0]}
                        ansible_dns: {nameservers: [192.0.2.53], search: [a.example, b.example], options: {ndots: '2', rotate: true}}
                        """))
                .map());
    assertThat(facts.get("ansible_default_ipv6"))
        .asString()
        .contains("address: 2001:db8::2,", "gateway: 2001:db8::1");
    assertThat(facts.get("ansible_memory_mb"))
        .asString()
        .contains("real: {total: 24082, used: 23052, free: 1030}");
    assertThat(facts.get("ansible_devices"))
        .asString()
        .contains(
            "size: 20.00 GB",
            "scheduler_mode: mq-deadline",
            "size: 1.00 GB, start: 2048, uuid: f1d2");
  }

  @Test
  void findsDefaultRoute() {
    assertThat(facts("{}", HOST))
        .containsEntry(
            "ansible_default_ipv4",
            TestValues.yaml(
                "{address: 192.168.199.110, prefix: '24', netmask: 255.255.255.0,"
                    + " network: 192.168.199.0, broadcast: 192.168.199.255, interface: host0,"
                    + " alias: host0, gateway: 192.168.199.1, macaddress: '52:54:00:12:34:56',"
                    + " mtu: 1500, type: ether}"));
  }

  @Test
  void omitsContainerInterfaces() {
    assertThat(facts("{}", HOST))
        .containsEntry("ansible_interfaces", Value.texts(List.of("host0", "lo")))
        .containsEntry(
            "ansible_all_ipv4_addresses", Value.texts(List.of("192.168.199.110", "10.1.2.3")))
        .containsKey("ansible_host0")
        .doesNotContainKey("ansible_veth12");
  }

  @Test
  void handlesNearlyEmptyOutput() {
    assertThat(facts("{}", "\036uname\nLinux box 5.10 aarch64\n"))
        .containsEntry("ansible_hostname", Value.text("box"))
        .containsEntry("ansible_pkg_mgr", Value.text("unknown"))
        .containsEntry("ansible_default_ipv4", Value.map(Map.of()));
  }

  @Test
  void alsoOffersFactsWithoutPrefix() {
    assertThat(facts("{}", HOST).get("ansible_facts"))
        .isInstanceOfSatisfying(
            Value.Entries.class,
            all -> assertThat(all.get("hostname")).contains(Value.text("node2")));
  }

  @Test
  void appliesFilter() {
    assertThat(facts("filter: ['distribution*', 'ansible_host?ame']", HOST).keySet())
        .containsExactlyInAnyOrder(
            "ansible_facts",
            "ansible_hostname",
            "ansible_distribution",
            "ansible_distribution_version",
            "ansible_distribution_major_version",
            "ansible_distribution_release",
            "ansible_distribution_minor_version",
            "ansible_distribution_file_path",
            "ansible_distribution_file_parsed",
            "ansible_distribution_file_variety");
  }

  @Test
  void listsEveryGatheredName() {
    assertThat(facts("{}", HOST).keySet()).allMatch(SetupModule::isFact);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ansible_host",
        "ansible_user",
        "ansible_port",
        "ansible_connection",
        "ansible_become",
        "ansible_ssh_private_key_file",
        "ansible_python_interpreter",
        "ansible_check_mode"
      })
  void doesNotMistakeSettingForFact(String name) {
    assertThat(SetupModule.isFact(name)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ansible_eth0", "ansible_enp3s0", "ansible_docker0", "ansible_host0"})
  void recognizesInterfaceFacts(String name) {
    assertThat(SetupModule.isFact(name)).isTrue();
  }

  @Test
  void probesReadOnly() {
    ModuleHarness.assertReadOnly(new SetupModule().probe(setup.read("{}")));
  }
}
