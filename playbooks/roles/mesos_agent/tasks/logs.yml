# Besides docker's own log, Mesos writes a container's output to its sandbox, without a limit.
- name: install logrotate
  apt:
    name: logrotate
    update_cache: true
    install_recommends: false

- name: limit the logs in the sandboxes
  copy:
    dest: /etc/mesos/logrotate.conf
    content: |
      # Written by plumb.
      <#list ["stdout", "stderr"] as name>
      "${mesos_agent_work_dir}/slaves/*/frameworks/*/executors/*/runs/latest/${name}"
      </#list>
      {
        size ${container_log_megabytes}M
        rotate 2
        copytruncate
        missingok
      }
    mode: '0644'

- name: write the unit that rotates them
  copy:
    dest: /etc/systemd/system/mesos-logrotate.service
    content: |
      # Written by plumb.
      [Unit]
      Description=Rotates the logs in the sandboxes of Mesos

      [Service]
      Type=oneshot
      ExecStart=/usr/sbin/logrotate --state /dev/null /etc/mesos/logrotate.conf
    mode: '0644'

- name: write its timer
  copy:
    dest: /etc/systemd/system/mesos-logrotate.timer
    content: |
      # Written by plumb.
      [Timer]
      OnCalendar=*:0/5

      [Install]
      WantedBy=timers.target
    mode: '0644'

- name: run the timer
  service:
    name: mesos-logrotate.timer
    state: started
    enabled: true
    daemon_reload: true
