<#-- One line for each refusal. -->
<#assign given = hostvars[inventory_hostname] lines = upgrade_found.stdout_lines>
<#function found word>
<#return unique(lines?filter(line -> line?starts_with(word + " "))?map(line -> line?keep_after(" ")))>
</#function>
<#list {
  "firewall_in_up": "plumb up applies each declared filter. Give those that it must leave out only to playbooks/firewall.yml, with -e @FILE",
  "links_in_up": "plumb up creates each declared link. Give those that it must leave out only to playbooks/links.yml, with -e @FILE",
  "firewall_ipv6": 'the filters hold for IPv6 too. To leave its ports open, set "firewall_ipv6_rules: [{jump: ACCEPT}]"',
  "firewall_admit_cluster": "firewall_http_only admits the cluster's hosts. To keep one out, add a rule to firewall_rules",
  "container_log_keep_limit": 'the limit holds beside other log-opts. To go without it, set "container_log_megabytes: 0"'} as name, step>
<#if given[name]?? && !given[name]?string?matches("true|yes|on|1|auto", "i")>
Delete "${name}: ${given[name]?string}" from the inventory: ${step}.
</#if>
</#list>
<#if lines?seq_contains("unmarked")>
<#assign open = ["jupyter_authentication"] + (stack == "mesos")?then(["etcd_tls", "mesos_authentication"], [])>
<#assign open = open?filter(name -> !given[name]??)>
<#if upgrade_is_partial?? && open?has_content>
This playbook would turn on ${open?join(", ")} for only a part of a running cluster. Run plumb up first. To leave the cluster open, set ${open?map(name -> '"' + name + ': false"')?join(", ")}.
</#if>
<#if !given.calico_mesh?? && lines?seq_contains("mesh off")>
Calico's BGP mesh is off, and the default turns it on. Set "calico_mesh: false" to keep it off, or true.
</#if>
<#list found("node")?map(node -> node?word_list)?filter(node -> node?size == 2 && node[1] != "active" && groups.docker?seq_contains(node[0])) as node>
<#if !hostvars[node[0]].swarm_availability??>
The node ${node[0]} has the availability ${node[1]}, and the default activates it. For that host, set "swarm_availability: ${node[1]}", or active.
</#if>
</#list>
<#assign routes = flatten(found("routes")?map(json -> from_json(json)?keys))>
<#assign routes = difference(routes, ["/"] + (http_proxy_routes!{})?keys?map(path -> path?ensure_starts_with("/")?remove_ending("/")))>
<#if !given.http_proxy_exclusive?? && routes?has_content>
The proxy also forwards ${routes?join(", ")}, which the default removes. Add that to http_proxy_routes, or set "http_proxy_exclusive: false", or true.
</#if>
<#assign files = difference(found("drop-in"), flatten([cluster_accepted_drop_ins]))>
<#if !(given.cluster_refuse_drop_ins?? && given.cluster_repair_flags??) && files?has_content>
The default disables or refuses what ${files?join(", ")} gives a daemon. To keep it, add the path to cluster_accepted_drop_ins. Otherwise set "cluster_repair_flags: true" and "cluster_refuse_drop_ins: true".
</#if>
<#if !given.container_log_megabytes?? && !docker_settings?has_content && stack == "swarm" && lines?seq_contains("max-size")>
${docker_daemon_file} has its own max-size, which the default replaces. Set "container_log_megabytes: 0" to keep it, or 10.
</#if>
<#if !given.http_proxy_public?? && bool(firewall_http_only!false) && group_names?seq_contains("proxy")>
By default, firewall_http_only opens port ${http_proxy_port} to everybody. Set "http_proxy_public: false" to keep it closed, or true.
</#if>
<#if bool(firewall_http_only!false) && firewall_rules?has_content && (given.firewall_admit_cluster!"auto")?string == "auto">
After firewall_rules, firewall_http_only now admits the cluster's hosts. Drop there what they must not reach, and set "firewall_admit_cluster: true" for one run.
</#if>
<#if !given.jupyter_memory?? && given.mesos_agent_resources?has_content>
By default, the notebook reserves nearly half of a host's memory, which mesos_agent_resources may lack. Set "jupyter_memory: 512" to keep its size, or auto.
</#if>
</#if>
