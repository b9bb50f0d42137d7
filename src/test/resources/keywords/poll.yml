- hosts: a
  tasks:
    - command: echo done
      async: 60
      poll: 0
      register: job
    - async_status: {jid: "${job.ansible_job_id}"}
      register: result
      until: result.finished
      retries: 30
      delay: 1
    - debug: {msg: "${result.stdout}"}
# It says:
# Play "a" on a
# changed      a  command  [command playbook.yml:3:7]
#     command: not run -> run
# changed      a  async_status  [async_status playbook.yml:7:7]
#     job: started -> finished
# ok           a  debug  [debug playbook.yml:12:7]
#     done
#
# Applied in N s: 1 host changed.
# a : ok=1 changed=2 unknown=0 skipped=0 failed=0
# status 0
