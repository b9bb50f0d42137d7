# Of the problems in the last status, those that make a reboot unsafe.
update_problems: >-
  ${dict2items(from_json(status_found.stdout).problem_kinds)
  ?filter(problem -> !update_harmless_kinds?seq_contains(problem.value))?map(problem -> problem.key)}
update_harmless_kinds: >-
  ${["availability", "backup", "renewal", "workload"] + bool(preflight_strict)?then([], ["calico", "crashes", "member"])}
update_notebook_hosts: >-
  ${[(stack == "swarm")?then(swarm_jupyter_hosts!jupyter_hosts![], jupyter_hosts![]), groups.docker]?filter(hosts -> hosts?has_content)?first}
