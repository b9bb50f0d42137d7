# Only the stored policy changes: the kernel of the lab does not run SELinux.
- hosts: node0
  tasks:
    - tags: prepare
      apt: {name: [policycoreutils-python-utils, selinux-policy-default], install_recommends: false, update_cache: true, cache_valid_time: 3600}
    - tags: create
      block:
        - seport: {ports: [8481, 8000], proto: tcp, setype: http_port_t, ignore_selinux_state: true}
        - sefcontext: {target: '/srv/lab(/.*)?', setype: httpd_sys_content_t, ignore_selinux_state: true}
        - selinux: {state: disabled}
    - tags: created
      shell: |
        set -ex
        semanage port -lC | grep 8481
        semanage fcontext -lC | grep /srv/lab
        grep ^SELINUX=disabled /etc/selinux/config
    - tags: remove
      block:
        - seport: {ports: [8481, 8000], proto: tcp, setype: http_port_t, ignore_selinux_state: true, state: absent}
        - sefcontext: {target: '/srv/lab(/.*)?', setype: httpd_sys_content_t, ignore_selinux_state: true, state: absent}
    - tags: clean
      shell: |
        sed -i 's/^SELINUX=.*/SELINUX=permissive/' /etc/selinux/config
