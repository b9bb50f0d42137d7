- name: start dockerd after etcd
  copy:
    dest: /etc/systemd/system/docker.service.d/plumb.conf
    content: |
      # Written by plumb. Has no effect on a host without etcd.
      [Unit]
      After=etcd.service
    mode: '0644'

# dockerd stops all containers at once. The network's plugin is one of them, so it could not release the addresses of the services,
# and no other host could run these. After a crash there is no MAINPID, and a request would start dockerd.
- name: stop the services before the network's plugin
  copy:
    dest: /etc/systemd/system/docker.service.d/plumb-addresses.conf
    content: |
      # Written by plumb.
      [Service]
      ExecStop=-/usr/bin/timeout 30 sh -c '[ -z "$$MAINPID" ] || docker ps --quiet --filter name=^mesos- | xargs -r docker stop'
    mode: '0644'
