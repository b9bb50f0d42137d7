# commit: 46dbdd3
# It requires an ansible-core before 2.19: with later ones, its macro does not count the names of a certificate.
# project: kubernetes-sigs.kubespray
# groups: etcd kube_control_plane k8s_cluster
# plumb: --ansible-plugins
# options: --flush-cache
# random: etc/ssl/etcd/ssl/.*|usr/local/share/ca-certificates/etcd-ca\.crt|etc/ssl/certs/ca-certificates\.crt
- hosts: all
  become: true
  roles: [kubespray_defaults]
  tasks:
    - name: pack Debian's programs as a release
      shell: |
        set -e; mkdir -p /tmp/releases; cd /tmp/releases
        apt-get download etcd-server etcd-client; for package in *.deb; do dpkg -x $package .; done
        cp usr/bin/etcdctl usr/bin/etcdutl; mv usr/bin etcd-v3.4.23-linux-amd64
        tar -c etcd-v3* | gzip -1 >/tmp/etcd.tar.gz
      args: {creates: /tmp/etcd.tar.gz}
    - stat: {path: /tmp/etcd.tar.gz, checksum_algorithm: sha256}
      register: release

- hosts: etcd
  become: true
  vars:
    is_fedora_coreos: false
    etcd_version: 3.4.23
    etcd_download_url: file:///tmp/etcd.tar.gz
    etcd_binary_checksum: sha256:{{ release.stat.checksum }}
  roles: [kubespray_defaults, network_facts, etcd]
