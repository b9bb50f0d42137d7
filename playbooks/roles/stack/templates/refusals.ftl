<#-- One paragraph for each refusal. -->
<#assign lines = stack_running.stdout_lines?map(line -> line?word_list)>
<#assign networks = lines?filter(words -> words[0] == "network" && words?size gt 3)>
<#assign name = (stack == "swarm")?then(swarm_network!"plumb", container_network)>
<#assign range = (stack == "swarm")?then(swarm_subnet!container_cidr, container_cidr)>
<#list networks?filter(network -> network[1] == name && ipaddr(network[3], "network/prefix") != ipaddr(range, "network/prefix")) as network>
the container network ${name} has the range ${network[3]}, but ${range} is declared. A network cannot change while it has containers. This ends them, and so the notebook's kernels; saved files stay:
      plumb apply playbooks/remove-network.yml -e remove_network=yes && plumb up

</#list>
<#if stack == "mesos">
<#assign other = (network_provider == "calico")?then("weave", "calico")>
<#if bool(network_provider_exclusive) && stack_running.stdout_lines?seq_contains("provider " + other)>
${other?cap_first} runs, but network_provider is ${network_provider}, and two providers must not share a range. A cluster can change its provider only after playbooks/teardown.yml. If both run on purpose, set "network_provider_exclusive: false". If the cluster does not use ${other?cap_first}, remove it:
      plumb run ${inventory_hostname} <#if other == "weave">-m weave -a state=absent<#else>-a 'docker rm --force calico-node'</#if>

</#if>
<#if !cidr_contains(container_cidr, jupyter_address)>
jupyter_address is ${jupyter_address}, which is outside of container_cidr, ${container_cidr}. Change both together.

<#elseif bool(ssh_containers)>
<#list cluster_ssh_containers?filter(ssh -> ssh.host == inventory_hostname) as ssh>
<#if ssh.ip?keep_after_last(".")?number gt 254 || !cidr_contains(container_cidr, ssh.ip) || cluster_service_addresses?seq_contains(ssh.ip)>
${ssh.name} would get ${ssh.ip}, which a service of mesos_services has or container_cidr lacks. The ssh containers follow jupyter_address: choose another one, or set "ssh_containers: false".

</#if>
</#list>
</#if>
<#if network_provider != "calico" && calico_pools?has_content>
calico_pools needs network_provider: calico. Remove the pools.

</#if>
<#assign declared = ([container_cidr] + calico_pools?map(pool -> pool.cidr))?map(cidr -> ipaddr(cidr, "network/prefix"))>
<#list networks?filter(network -> network[2] == "calico" && network[1] != name && network_provider == "calico") as network>
<#assign pool = ipaddr(network[3], "network/prefix")>
<#if (bool(calico_only_pool) && !declared?seq_contains(pool))
  || calico_pools?filter(other -> (other.network!"") == network[1] && ipaddr(other.cidr, "network/prefix") != pool)?has_content>
the docker network ${network[1]} uses the pool ${pool}, which is not declared for it. To keep it, list it in calico_pools. Otherwise first remove the services on it with the pool still declared, and then run:
      plumb run ${groups.docker?first} -a 'docker network rm ${network[1]}' && plumb up

</#if>
</#list>
<#list {"mesos-master": "mesos_master", "mesos-scheduler": "mesos_framework"} as unit, group>
<#if stack_running.stdout_lines?seq_contains("unit " + unit) && !group_names?seq_contains(group)>
${unit} runs, but the host is not in the group ${group}. Two sets of them could make conflicting decisions, so stop it first:
      plumb run ${inventory_hostname} -m service -a 'name=${unit} state=stopped enabled=false'

</#if>
</#list>
<#if stack_running.stdout_lines?seq_contains("quorum 1") && group_names?seq_contains("mesos_master") && groups.mesos_master?size gt 1
  && !bool(mesos_allow_registry_loss!false)>
the only Mesos master must discard its registry to become one of ${groups.mesos_master?size}. Agents register again, and services keep running:
      plumb up -e mesos_allow_registry_loss=true

</#if>
</#if>
