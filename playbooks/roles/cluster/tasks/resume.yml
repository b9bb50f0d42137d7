# The notebook has its own task.
- name: resume paused services
  paused_services:
    names: ${difference(cluster_service_names, cluster_paused_services + ["jupyter"])}
    work_dir: ${mesos_agent_work_dir!"/var/lib/mesos/agent"}
