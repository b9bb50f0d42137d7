# The scheduler launches the services; this task waits for it.
- name: wait until all services run
  mesos_services:
    scheduler: ${mesos_scheduler_program}
    config: ${mesos_scheduler_config}
    declaration: ${template("../templates/mesos-services.json.ftl")}
    # The ssh container of a lost host cannot move.
    except: ${bool(ssh_containers)?then(cluster_ssh_containers, [])?filter(ssh -> !hostvars[ssh.host].mesos_agent_reached??)?map(ssh -> ssh.name)}
    patience: ${mesos_services_patience}
