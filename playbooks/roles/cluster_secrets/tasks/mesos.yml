- import_tasks: directory.yml

- name: store the secret of Mesos
  cluster_secret:
    path: ${cluster_secrets_dir}/mesos-secret
    value: ${mesos_secret!""}
    hosts: ${unique((groups.mesos_master![]) + (groups.mesos_agent![]) + (groups.mesos_framework![]))}
  register: mesos_secret_file

- name: pass the secret to the roles of Mesos
  set_fact:
    mesos_secret: ${mesos_secret_file.secret}
