# Changes for which systemd reports NeedDaemonReload=no.
- hosts: node0
  tasks:
    - block:
        - name: the first drop-in of a unit, and a restart
          copy: {dest: /etc/systemd/system/cron.service.d/, src: reload.conf, mode: "0644"}
        - service: {name: cron, state: restarted}
        - shell: systemctl show --property=Environment cron | grep RELOADED

        - name: the first drop-in of a unit, and a reload of all
          copy: {dest: /etc/systemd/system/systemd-networkd.service.d/, src: reload.conf, mode: "0644"}
        - systemd: {daemon_reload: true}
        - shell: systemctl show --property=Environment systemd-networkd | grep RELOADED

        - name: a unit that replaces that of a package
          shell: sed 's/^Description=.*/Description=RELOADED/' /lib/systemd/system/cron.service >/etc/systemd/system/cron.service
        - systemd: {name: cron, daemon_reload: true}
        - shell: systemctl show --property=Description cron | grep RELOADED

        - name: a unit that a generator creates
          copy: {dest: /etc/init.d/generated, content: "#!/bin/sh\n", mode: "0755"}
        - systemd: {name: generated, state: started, daemon_reload: true}

        - systemd: {daemon_reload: true}
          register: again
          failed_when: again.changed
      always:
        - shell: |
            systemctl stop generated
            cd /etc/systemd/system && rm -rf cron.service cron.service.d systemd-networkd.service.d/reload.conf /etc/init.d/generated
            systemctl daemon-reload
