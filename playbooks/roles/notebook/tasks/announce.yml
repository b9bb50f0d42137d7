# In each mode, because a plan evaluates ansible_check_mode as its apply does.
- name: announce the end of the notebook's kernels
  debug:
    msg: The apply ends the notebook's kernels, because ${cause}. Saved files <#if bool(notebook_keep_files)>stay<#else>stay only in its volumes</#if>.
  when: (notebook_runs_here!false) && cause?has_content
  vars:
    cause: |-
      <#compress>
      <#if notebook_moves!false>its files move
      <#elseif ((docker_configured.diff.after.dockerd)!"")?starts_with("restarted: containers stop") || (docker_flags.changed)!false>dockerd restarts
      <#elseif (mesos_agent_retired.changed)!false>its host leaves the agents
      <#elseif ansible_play_hosts?filter(host -> (hostvars[host].cluster_token.changed)!false)?size == ansible_play_hosts?size>its token changes
      <#elseif (images_rebuilt![])?seq_contains(jupyter_image)>it gets a new image
      <#elseif cluster_hosts?filter(host -> hostvars[host].mesos_notebook_replaced!((hostvars[host].swarm_notebook.changed)!false))?has_content>its service changes
      </#if>
      </#compress>
