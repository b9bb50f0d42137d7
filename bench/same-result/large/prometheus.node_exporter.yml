# commit: 301b83b
# plumb: --ansible-plugins
- hosts: all
  become: true
  vars:
    node_exporter_binary_url: http://{{ ansible_host }}:8000/node_exporter.tar.gz
    node_exporter_checksums_url: http://{{ ansible_host }}:8000/sums
    node_exporter_local_cache_path: "{{ playbook_dir }}/cache"
  pre_tasks:
    - name: serve Debian's program as a release
      shell: |
        set -e; mkdir -p /tmp/release/files; cd /tmp/release
        apt-get download prometheus-node-exporter; dpkg -x *.deb .
        mv usr/bin/prometheus-node-exporter files/node_exporter
        tar -czf node_exporter.tar.gz files; sha256sum node_exporter.tar.gz >sums
        systemd-run --unit=release --same-dir python3 -m http.server
      args: {creates: /tmp/release}
  roles: [prometheus.prometheus.node_exporter]
