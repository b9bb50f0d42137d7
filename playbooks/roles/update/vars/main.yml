# Of the problems in the last status, those that make a reboot unsafe.
update_problems: >-
  ${dict2items(from_json(status_found.stdout).problem_kinds)
  ?filter(problem -> !["availability", "backup", "renewal", "workload"]?seq_contains(problem.value))?map(problem -> problem.key)}
update_notebook_hosts: >-
  ${[(stack == "swarm")?then(swarm_jupyter_hosts!jupyter_hosts![], jupyter_hosts![]), groups.docker]?filter(hosts -> hosts?has_content)?first}
