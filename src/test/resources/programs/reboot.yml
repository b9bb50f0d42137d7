- hosts: node0
  tasks:
    - file: {path: /run/before-reboot, state: touch}
    - reboot: {reboot_timeout: 60}
    - wait_for_connection:
    - ping:
    - {stat: {path: /run/before-reboot}, register: before}
    - {shell: sleep 1; echo done, async: 30, poll: 0, register: job}
    - {async_status: {jid: '${job.ansible_job_id}'}, register: status, until: status.finished, delay: 1, retries: 30}
    - assert:
        that:
          - '!before.stat.exists'
          - status.stdout == 'done'
