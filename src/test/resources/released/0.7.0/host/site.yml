# host.tar.gz is a host after the runs of rest.yml, "apply site.yml -e release=1", and the same with 2.
- hosts: node0
  gather_facts: false
  vars: {base: /srv/shop}
  tasks:
    - {name: a directory, file: {path: "${base}", state: directory, mode: "0755"}}
    - {name: a checkout, git: {repo: /srv/origin/shop.git, dest: "${base}/code", version: "v${release}"}, notify: restart}
    - {name: settings, copy: {dest: "${base}/settings", content: "release ${release}\n", mode: "0644"}, notify: restart}
    - {name: a line, lineinfile: {path: "${base}/lines", line: one, insertbefore: BOF, create: true, mode: "0644"}}
    - {name: a download, get_url: {url: "file:///srv/origin/tool-${release}", dest: "${base}/tool", mode: "0755"}}
    - {name: an archive, unarchive: {src: /srv/origin/pages.tar, dest: "${base}", remote_src: true}}
    - name: a unit
      copy: {dest: /etc/systemd/system/shop.service, content: "[Service]\nExecStart=sleep infinity\n", mode: "0644"}
    - {name: a service, service: {name: shop, state: started, daemon_reload: true}}
    - {name: a chain, iptables_chain: {chain: SHOP, rules: [{protocol: tcp, destination_port: "5432", jump: DROP}]}}
    - {name: a namespace, network_namespace: {name: shop}}
    - {name: a bridge, network_link: {name: br0, type: bridge, namespace: shop, addresses: [192.0.2.1/24]}}
    - {name: a test, command: "test -s ${base}/settings", changed_when: false}
  handlers:
    - {name: restart, command: systemctl restart shop}
