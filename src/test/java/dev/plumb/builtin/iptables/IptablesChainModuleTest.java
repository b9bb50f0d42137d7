package dev.plumb.builtin.iptables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.iptables.IptablesChainModule.ObservedChain;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.TextFile;
import dev.plumb.host.lockout.ManagementConnection;
import dev.plumb.host.text.JsonView;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IptablesChainModuleTest {

  private static final String WEB =
      "{chain: INPUT, rules: [{protocol: tcp, destination_port: 80, jump: ACCEPT},"
          + " {source: 192.0.2.7, jump: DROP}], persist: false}";

  private static final String KEPT =
      """
      *filter
      :INPUT ACCEPT [0:0]
      :DOCKER - [0:0]
      :plumb-INPUT - [0:0]
      -A INPUT -j plumb-INPUT
      -A INPUT -s 10.0.0.1/32 -j ACCEPT
      -A plumb-INPUT -p tcp -m tcp --dport 80 -j ACCEPT
      -A plumb-INPUT -s 192.0.2.7/32 -j DROP
      """;

  private static final ManagementConnection.Ssh SSH =
      new ManagementConnection.Ssh(
          "192.0.2.1", 40000, "192.0.2.8", 22, Optional.empty(), Optional.empty());

  private final ModuleHarness<IptablesChainSpec, ObservedChain> chain =
      ModuleHarness.of(new IptablesChainModule());

  private static ObservedChain found(String saved) {
    return new ObservedChain(SavedTable.table(saved), SSH, Optional.empty(), RuleSpelling.CERTAIN);
  }

  /** What iptables-restore is given. */
  private static String restored(Plan<ObservedChain> plan) {
    return plan instanceof Plan.Needed<ObservedChain>(List<Change> changes, var _)
            && changes.getFirst().steps().getFirst() instanceof Step.Run(var command)
        ? command.input().utf8()
        : "nothing";
  }

  @Test
  void createsItsChainAndTheJumpToIt() {
    var planned = chain.plan(WEB, found("-A INPUT -s 10.0.0.1/32 -j ACCEPT"));

    planned.needs(
        """
        chain plumb-INPUT: absent -> 2 rules
          run iptables-restore -w --noflush
        jump to plumb-INPUT: absent -> first rule of INPUT
        """);
    assertThat(restored(planned.plan()))
        .isEqualTo(
            """
            *filter
            :plumb-INPUT - [0:0]
            -A plumb-INPUT -p tcp --dport 80 -j ACCEPT
            -A plumb-INPUT -s 192.0.2.7/32 -j DROP
            -I INPUT 1 -j plumb-INPUT
            COMMIT
            """);
  }

  @Test
  void isInSyncWhenForeignRulesChange() {
    chain.plan(WEB, found(KEPT)).isInSync();
    chain.plan(WEB, found(KEPT + "-A INPUT -j DROP\n-A DOCKER -j RETURN\n")).isInSync();
  }

  @Test
  void acceptsDockersRuleForItsOwnBridgeAfterTheJumpOfAContainerNetwork() {
    String args =
        "{chain: FORWARD, name: weave, position: last, persist: false, rules: [{in_interface: weave, jump: ACCEPT}]}";
    String saved =
        """
        *filter
        :FORWARD DROP [0:0]
        :plumb-weave - [0:0]
        -A plumb-weave -i weave -j ACCEPT
        -A FORWARD -j plumb-weave
        -A FORWARD -i docker_gwbridge -o docker_gwbridge -j DROP
        """;

    chain.plan(args, found(saved)).isInSync();
    assertThat(restored(chain.plan(args, found(saved + "-A FORWARD -i weave -j DROP\n")).plan()))
        .contains("-A FORWARD -j plumb-weave");
  }

  @Test
  void detectsAMissingRule() {
    chain
        .plan(WEB, found(KEPT.replace("-A plumb-INPUT -s 192.0.2.7/32 -j DROP\n", "")))
        .needs(
            """
            rule: absent -> -s 192.0.2.7/32 -j DROP
              run iptables-restore -w --noflush
            """);
  }

  @Test
  void acceptsTheHostsSpellingOfARule() {
    IptablesChainSpec spec =
        chain.read(
            "{chain: INPUT, persist: false, rules: [{protocol: tcp, destination_port: 80, jump:"
                + " ACCEPT}, {limit: 60/minute, jump: DROP}]}");
    String saved = KEPT.replace("-s 192.0.2.7/32 -j DROP", "-m limit --limit 1/sec -j DROP");
    RuleSpelling spelling =
        new RuleSpelling(Set.of(spec.wantedRules().getLast()), Optional.empty());

    chain
        .plan(spec, new ObservedChain(SavedTable.table(saved), SSH, Optional.empty(), spelling))
        .isInSync();
  }

  @Test
  void detectsADuplicateRule() {
    chain
        .plan(WEB, found(KEPT + "-A plumb-INPUT -s 192.0.2.7/32 -j DROP\n"))
        .needs(
            """
            rule: -s 192.0.2.7/32 -j DROP -> absent
              run iptables-restore -w --noflush
            """);
  }

  @Test
  void detectsReorderedRules() {
    chain
        .plan(
            WEB,
            found(
                KEPT.replace("-A plumb-INPUT -s 192.0.2.7/32 -j DROP\n", "")
                    .replace(
                        "-A plumb-INPUT -p",
                        "-A plumb-INPUT -s 192.0.2.7/32 -j DROP\n-A plumb-INPUT -p")))
        .needs(
            """
            rule 1: -s 192.0.2.7/32 -j DROP -> -p tcp --dport 80 -j ACCEPT
              run iptables-restore -w --noflush
            """);
  }

  @Test
  void movesItsJumpBeforeForeignRules() {
    var planned =
        chain.plan(
            WEB,
            found(KEPT.replace("-A INPUT -j plumb-INPUT\n", "") + "-A INPUT -j plumb-INPUT\n"));

    planned.needs(
        """
        jump to plumb-INPUT: rule 2 -> first rule of INPUT
          run iptables-restore -w --noflush
        """);
    assertThat(restored(planned.plan()))
        .isEqualTo("*filter\n-D INPUT -j plumb-INPUT\n-I INPUT 1 -j plumb-INPUT\nCOMMIT\n");
  }

  @Test
  void removesOnlyItsOwnRules() {
    var planned = chain.plan("{chain: INPUT, state: absent, persist: false}", found(KEPT));

    planned.needs(
        """
        jump to plumb-INPUT: 1 rule -> absent
          run iptables-restore -w --noflush
        chain plumb-INPUT: 2 rules -> absent
        """);
    assertThat(restored(planned.plan()))
        .isEqualTo("*filter\n-D INPUT -j plumb-INPUT\n-F plumb-INPUT\n-X plumb-INPUT\nCOMMIT\n");
  }

  @Test
  void managesACustomChainCompletely() {
    chain
        .plan(
            "{chain: WEB, rules: [{jump: ACCEPT, comment: 'a \"b\"'}], persist: false}", found(""))
        .needs(
            """
            chain WEB: absent -> 1 rule
              run iptables-restore -w --noflush
            """);
  }

  @Test
  void refusesToLockItselfOut() {
    chain
        .plan(WEB.replace("persist", "policy: DROP, persist"), found(KEPT))
        .isRefused("Change would lock plumb out")
        .fixableByEarlierTask();
  }

  @Test
  void appliesARiskyChangeOnTrialWhenAllowed() {
    chain
        .plan(
            WEB.replace("persist", "policy: DROP, allow_lockout_risk: true, persist"), found(KEPT))
        .needs(
            """
            policy of INPUT: ACCEPT -> DROP
              run note for the way back /run/plumb-trial iptables-save -t filter
              run try /run/plumb-trial 30 3 iptables-restore -w --noflush iptables-restore -w -T filter
              over a new connection, run confirm /run/plumb-trial
            """);
  }

  @Test
  void distinguishesPersistedFromRunningRules() {
    IptablesChainSpec spec = chain.read(WEB.replace("persist: false", "persist: true"));
    ChainPersistence kept =
        new ChainPersistence(
            new TextFile.Missing(), new TextFile.Missing(), ChainPersistence.Enabled.NO);
    chain
        .plan(
            spec,
            new ObservedChain(SavedTable.table(KEPT), SSH, Optional.of(kept), RuleSpelling.CERTAIN))
        .needs(
            """
            persisted rules: absent -> /etc/plumb/iptables/iptables_filter_INPUT.rules
              run mkdir -p /etc/plumb/iptables
              write /etc/plumb/iptables/iptables_filter_INPUT.rules
                |# Managed by plumb, module iptables_chain.
                |*filter
                |:plumb-INPUT - [0:0]
                |-A plumb-INPUT -p tcp --dport 80 -j ACCEPT
                |-A plumb-INPUT -s 192.0.2.7/32 -j DROP
                |-I INPUT 1 -j plumb-INPUT
                |COMMIT
            persisted unit: absent -> plumb-iptables.service
              write /etc/systemd/system/plumb-iptables.service
                |# Managed by plumb, module iptables_chain.
                |[Unit]
                |Description=Packet filter rules managed by plumb
                |DefaultDependencies=no
                |After=local-fs.target systemd-modules-load.service netfilter-persistent.service nftables.service ufw.service
                |Before=network-pre.target shutdown.target
                |Wants=network-pre.target
                |Conflicts=shutdown.target
                |ConditionPathExistsGlob=/etc/plumb/iptables/*.rules
                |
                |[Service]
                |Type=oneshot
                |RemainAfterExit=yes
                |ExecStart=/bin/sh -c 's=0; for f in /etc/plumb/iptables/*.rules; do p=$${f##*/}; "$${p%%%%_*}-restore" -w --noflush "$$f" || s=1; done; exit $$s'
                |
                |[Install]
                |WantedBy=multi-user.target
              run systemctl daemon-reload
            persisted unit enabled: no -> yes
              run systemctl enable plumb-iptables.service
            """);
    chain
        .plan(
            spec,
            new ObservedChain(
                SavedTable.table(KEPT), SSH, Optional.of(kept.wanted(spec)), RuleSpelling.CERTAIN))
        .isInSync();
  }

  @Test
  void isBlockedWhenTheOtherPacketFilterHoldsRules() {
    chain
        .plan(
            WEB,
            found(
                "# Generated by iptables-save v1.8.9 (nf_tables)\n"
                    + KEPT
                    + "=\n:INPUT DROP [0:0]\n"))
        .isBlocked("Two packet filters hold rules")
        .withDetail(
            """
            Packets pass through both packet filters of the kernel. On this host iptables uses nft, but legacy \
            holds 1 rules and policies in its table filter, so the managed rules would not be the whole rule set.
            Inspect them with "iptables-legacy-save", and remove or migrate them. To use only one of the two, set:
                backend: nft\
            """);
  }

  @Test
  void toleratesTheRulesOfWeaveInTheOtherPacketFilter() {
    String both =
        "# Generated by iptables-save v1.8.9 (nf_tables)\n"
            + KEPT
            + """
            =
            :INPUT ACCEPT [0:0]
            :FORWARD ACCEPT [0:0]
            :OUTPUT ACCEPT [0:0]
            :WEAVE-IPSEC-IN - [0:0]
            -A INPUT -d 172.17.0.1/32 -i docker0 -p tcp -m tcp --dport 6783 -j DROP
            -A INPUT -i docker0 -p udp -m udp --dport 53 -j ACCEPT
            -A INPUT -j WEAVE-IPSEC-IN
            -A FORWARD -i docker0 -o weave -j DROP
            -A FORWARD -i weave ! -o weave -j ACCEPT
            -A OUTPUT ! -p esp -m policy --dir out --pol none -m mark --mark 0x20000/0x20000 -j DROP
            """;

    chain.plan(WEB, found(both)).isInSync();
    chain
        .plan(WEB, found(both + "-A INPUT -p tcp -m tcp --dport 53 -j DROP\n"))
        .isBlocked("Two packet filters hold rules");
  }

  @Test
  void toleratesTheRecordedRulesOfFelixInTheOtherPacketFilter() throws IOException {
    String recorded =
        Files.readAllLines(Path.of("src/test/resources/calico/felix-2.1.2.jsonl")).getFirst();
    String legacy = String.join("\n", JsonView.parseObject(recorded).orElseThrow().texts("filter"));
    String nft = "# Generated by iptables-save v1.8.9 (nf_tables)\n" + KEPT;

    assertThat(legacy).contains("-j cali-FORWARD");
    chain.plan(WEB, found(nft + "=\n" + legacy)).isInSync();
  }

  @Test
  void sharesItsPositionWithNamedChainsAndFelix() {
    String before =
        "-A INPUT -m comment --comment \"cali:Cz_u1IQiXIMmKD4c\" -j cali-INPUT\n-A INPUT -j plumb-ports\n";

    chain.plan(WEB, found(before + KEPT)).isInSync();
    chain
        .plan(WEB, found(before + "-A INPUT -j ACCEPT\n" + KEPT))
        .needs(
            """
            jump to plumb-INPUT: rule 4 -> first rule of INPUT
              run iptables-restore -w --noflush
            """);
  }

  @Test
  void leavesOtherChainsAloneWithAName() {
    var planned =
        chain.plan(
            "{chain: INPUT, name: ports, persist: false, rules: [{source: 192.0.2.9, jump: DROP}]}",
            found(KEPT));

    assertThat(restored(planned.plan()))
        .isEqualTo(
            """
            *filter
            :plumb-ports - [0:0]
            -A plumb-ports -s 192.0.2.9/32 -j DROP
            -I INPUT 1 -j plumb-ports
            COMMIT
            """);
  }

  @Test
  void rejectsForeignChainsAndInvalidRules() {
    chain.rejects(
        "{chain: DOCKER-USER, rules: []}",
        "Invalid arguments: The module iptables_chain must name a chain that no other program"
            + " manages: \"DOCKER-USER\" belongs to another program.");
    chain.rejects(
        "{chain: INPUT, rules: [{jump: ACCEPT}, {destination_port: 80, jump: ACCEPT}]}",
        "Invalid arguments: The module iptables_chain must have in rule 2 a \"protocol\" when it"
            + " names ports.");
    chain.rejects(
        "{chain: WEB, policy: DROP}",
        "Invalid arguments: The module iptables_chain must have a \"policy\" only for a built-in"
            + " chain: INPUT, FORWARD, OUTPUT.");
    chain.rejects(
        "{chain: INPUT, rules: [{sorce: 192.0.2.1, jump: DROP}, {source: node1, jump: DROP}]}",
        "Unknown argument: The rule has no argument \"sorce\". Valid arguments: comment, ctorigdst, ctorigdstport, ctstate,"
            + " destination, destination_port, destination_ports, dst_range, fragment, gateway,"
            + " gid_owner, go_to, icmp_type, in_interface, jump, limit, limit_burst, log_level,"
            + " log_prefix, mac_source, match, match_set, match_set_flags, out_interface, protocol,"
            + " reject_with, set_dscp_mark, set_dscp_mark_class, source, source_port, source_ports, src_range, syn,"
            + " tcp_flags, to_destination, to_ports, to_source, uid_owner.\n"
            + "Did you mean \"source\"?",
        "Invalid argument: The argument \"source\" must be an address or network such as"
            + " \"192.0.2.0/24\", but was \"node1\".");
  }
}
