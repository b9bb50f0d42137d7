# commit: ab464df
# drift: echo >>/etc/slurm/slurm.conf
# random: etc/munge/munge\.key
- hosts: all
  become: true
  vars:
    slurm_roles: [controller, exec]
    slurm_start_services: false
    slurm_nodes: [{name: localhost, CPUs: 1}]
    slurm_partitions: [{name: batch, Default: "YES", Nodes: localhost}]
  roles:
    - galaxyproject.ansible-slurm
