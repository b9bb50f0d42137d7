stack_undecided: >-
  ${(cluster_declares.firewall && !firewall_in_up??)?then(["firewall"], []) + (cluster_declares.links && !links_in_up??)?then(["links"], [])}
stack_left_out: >-
  <#if stack_undecided?has_content>This run leaves out your settings for ${stack_undecided?map(role -> "playbooks/" + role + ".yml")?join(" and ")}.
  To apply and check them with the cluster, set ${stack_undecided?map(role -> '"' + role + '_in_up: true"')?join(" and ")}.
  If you apply them separately, set that to false.</#if>

stack_other_provider: ${(network_provider == "calico")?then("weave", "calico")}
stack_second_provider: |-
  <#if stack == "mesos" && stack_running.stdout_lines?seq_contains("provider " + stack_other_provider)>
  ${stack_other_provider?cap_first} runs, but network_provider is ${network_provider}, and two providers must not share a range. A cluster can change its provider only after playbooks/teardown.yml. If both run on purpose, set "network_provider_exclusive: false". If the cluster does not use ${stack_other_provider?cap_first}, remove it:
        plumb run ${inventory_hostname} <#if stack_other_provider == "weave">-m weave -a state=absent<#else>-a 'docker rm --force calico-node'</#if></#if>
