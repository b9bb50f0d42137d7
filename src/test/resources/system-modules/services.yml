- hosts: node0
  gather_facts: false
  vars: {units: /etc/systemd/system}
  tasks:
    - copy: {dest: "${units}/job.timer", content: "[Timer]\nOnCalendar=yearly\n"}
    - copy: {dest: "${units}/job.service", content: "[Service]\nType=oneshot\nExecStart=/bin/echo old\n"}
    - systemd: {name: job.timer, state: started}
    - copy: {dest: "${units}/job.service", content: "[Service]\nType=oneshot\nExecStart=/bin/echo new\n"}
    - name: daemon_reload reads the files of other units too
      systemd: {name: job.timer, state: started, daemon_reload: true}
      register: timer
    - shell: systemctl show job.service -p ExecStart | grep "echo new"
    - assert: {that: ["timer.status.Triggers == 'job.service'"]}

    - copy: {dest: "${units}/skipped.service", content: "[Unit]\nConditionPathExists=/none\n[Service]\nExecStart=/bin/sleep 600\n"}
    - name: systemd skips a unit for its condition
      service: {name: skipped, state: "${item}"}
      loop: [started, restarted, reloaded]

    - copy: {dest: "${units}/slow@.service", content: "[Service]\nType=oneshot\nExecStart=/bin/sleep 600\n[Install]\nWantedBy=multi-user.target\nDefaultInstance=a\n"}
    - systemd: {name: slow@b, state: "${item}", no_block: true}
      loop: [started, stopped]
    - systemd: {name: slow@, enabled: "${item}", force: true}
      loop: [true, false]
    - systemd: {daemon_reexec: true}
    - copy: {dest: "${units}/linked.service", content: "[Service]\nExecStart=/bin/sleep 600\n[Install]\nWantedBy=multi-user.target\n"}
    - systemd: {name: linked, enabled: true, state: started}
    - file: {path: "${units}/multi-user.target.wants/linked.service", state: absent}
    - name: systemd has cached that the unit is enabled
      systemd: {name: linked, enabled: true}
      register: linked
      failed_when: "!linked.changed"
    - systemd: {name: linked, enabled: false, state: stopped}

    - shell: mv ${units}/linked.service /lib/systemd/system && systemctl daemon-reload && systemctl enable linked
    - name: disable a unit before the mask hides it
      systemd: {name: linked, enabled: false, masked: true}
    - shell: test ! -L ${units}/multi-user.target.wants/linked.service && rm /lib/systemd/system/linked.service

    - copy:
        dest: /etc/init.d/legacy
        mode: "0755"
        content: |
          #!/bin/sh
          ### BEGIN INIT INFO
          # Provides: legacy
          # Default-Start: 2 3 4 5
          # Default-Stop: 0 1 6
          ### END INIT INFO
    - name: systemd has no unit for a new init script yet
      service: {name: legacy, state: started, enabled: true}
    - shell: systemctl is-active legacy && ls /etc/rc2.d/S*legacy
    - service: {name: legacy, state: stopped, enabled: false}

    - apt: {name: [libpam-systemd, dbus-user-session], update_cache: true}
    - copy: {dest: /etc/systemd/user/own.service, content: "[Service]\nExecStart=/bin/sleep 600\n[Install]\nWantedBy=default.target\n"}
    - systemd: {name: own, scope: global, enabled: "${item}"}
      loop: [true, false]
    - shell: systemctl start "user@$(id -u deploy)"
    - name: the user's manager, through sudo
      systemd: {name: own, scope: user, state: "${item}", enabled: "${item == 'started'}", daemon_reload: true}
      loop: [started, stopped, stopped]
      become: true
      become_user: deploy
      register: own
    - assert: {that: ["own.results[0].status.SubState == 'running'", "own.results[1].changed", "!own.results[2].changed"]}
    - shell: |
        systemctl stop job.timer "user@$(id -u deploy)"
        rm /etc/init.d/legacy /etc/rc?.d/*legacy /etc/systemd/user/own.service && cd ${units} && rm job.* linked.service skipped.service slow@.service
        systemctl daemon-reload; systemctl reset-failed
