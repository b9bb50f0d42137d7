<#-- JSON with sorted keys, so that the same services always render to the same file. -->
<#macro json value indent="">
<#if value?is_hash_ex>{<#list value?keys?sort as key>${"\n" + indent}  "${key?json_string}": <@json value=value[key] indent=indent + "  "/><#sep>,</#list>${"\n" + indent}}<#t>
<#elseif value?is_sequence>[<#list value as item><@json value=item indent=indent/><#sep>, </#list>]<#t>
<#elseif value?is_string>"${value?json_string}"<#t>
<#else>${value?c}<#t>
</#if>
</#macro>
<#-- Read first: the memory is unknown before the run, and within the filters of the mounts that would be an error. -->
<#assign memory = cluster_notebook_memory>
<#function volume mount>
<#return mount.source + ":" + mount.target + mount.readonly?then(":ro", "")>
</#function>
<#function with_mounts service mounts>
<#return service + {"volumes": unique((service.volumes![]) + mounts?map(volume))}>
</#function>
<#-- The inventory need not declare what the notebook depends on. Its image does not start without the token. -->
<#function completed service>
<#if (service.image!"") != jupyter_image>
<#return service>
<#elseif (service.ip!"") == jupyter_address>
<#local shared = ((service.mem!128)?number * int(jupyter_shared_memory_percent) / 100)?ceiling>
<#local parameters = (jupyter_cpus?number gt 0)?then({"cpus": "" + jupyter_cpus}, {}) + bool(jupyter_init)?then({"init": "true"}, {})
  + (shared gt 0)?then({"shm-size": shared + "m"}, {})>
<#return {"health": cluster_notebook_health} + with_mounts(service, cluster_notebook_mounts)
  + parameters?has_content?then({"parameters": parameters + (service.parameters!{})}, {})>
</#if>
<#return bool(jupyter_authentication)?then(with_mounts(service, [cluster_mounts.token]), service)>
</#function>
<#function ssh container>
<#return {"name": container.name, "image": ssh_image, "network": container_network, "ip": container.ip, "cpus": 0.1, "mem": 128,
  "hosts": [hostvars[container.host].mesos_agent_hostname!container.host], "parameters": {"hostname": container.name},
  "volumes": [volume(cluster_mounts.ssh_server)]}>
</#function>
<#assign services = mesos_services?map(completed) + bool(ssh_containers)?then(cluster_ssh_containers?map(ssh), [])>
<@json value={"masters": mesos_framework_masters, "relaunch_delay": mesos_relaunch_delay?number, "state": mesos_scheduler_state,
  "agents": (groups.mesos_agent![])?sort?map(host -> hostvars[host].mesos_agent_address!cluster_addresses[host]),
  "framework": {"name": mesos_framework_name, "user": mesos_framework_user, "failover_timeout": mesos_framework_failover_timeout?number},
  "services": (mesos_declares_nothing??)?then([], services)}/>

