# Of the problems in the last status, those that make a reboot unsafe.
update_problems: >-
  ${from_json(status_found.stdout).problems?filter(problem -> !problem?matches(".*(ends within|is Ready, with availability).*"))}
update_notebook_hosts: >-
  ${[(stack == "swarm")?then(swarm_jupyter_hosts!jupyter_hosts![], jupyter_hosts![]), groups.docker]?filter(hosts -> hosts?has_content)?first}
