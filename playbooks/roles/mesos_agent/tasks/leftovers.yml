# A container that outlived its task keeps the address that the next one needs.
- name: remove containers of lost tasks
  mesos_leftovers:
    agent: ${mesos_agent_address}:${mesos_agent_port}

- import_role: {name: cluster, tasks_from: resume}

- name: replace containers that have an old image
  mesos_task_images:
    images: ${(hostvars[groups.mesos_framework?first].mesos_services![])?map(service -> service.image) + [jupyter_image, ssh_image]}

- name: note that the host is up
  set_fact:
    mesos_agent_reached: true
