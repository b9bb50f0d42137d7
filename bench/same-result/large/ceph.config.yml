# commit: 8599b19
# project: ceph.ceph-ansible
# plumb: --ansible-plugins
# options: --flush-cache
- hosts: all
  become: true
  vars:
    fsid: 00000000-0000-0000-0000-000000000001
    external_cluster_mon_ips: 192.0.2.1
    containerized_deployment: true
    ceph_conf_overrides: {global: {osd_pool_default_size: 2}, client: {rbd cache: true}}
  roles: [ceph-defaults, ceph-handler, ceph-config]
