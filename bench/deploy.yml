# The playbook of bench/deploy: eleven tasks and items, and a handler.
- hosts: all
  gather_facts: false
  serial: "{{ batch | default('100%') }}"
  tasks:
    - file: {path: "/srv/shop/{{ item }}", state: directory, mode: "0755"}
      loop: [site, logs, uploads]
    - copy: {dest: "/srv/shop/site/{{ item }}.html", content: "{{ item }}\n", mode: "0644"}
      loop: [index, cart, help, about]
    - lineinfile: {path: /etc/hosts, line: 192.0.2.7 payments}
    - copy:
        dest: /etc/systemd/system/shop.service
        content: |
          [Unit]
          StartLimitIntervalSec=0
          [Service]
          EnvironmentFile=/srv/shop/env
          ExecStart=/usr/bin/python3 -m http.server -b 127.0.0.1 -d /srv/shop/site 8080
        mode: "0644"
    - copy: {dest: /srv/shop/env, content: "RELEASE={{ release }}\n", mode: "0644"}
      notify: restart shop
    - service: {name: shop, state: started}
  handlers:
    - name: restart shop
      service: {name: shop, state: restarted}
