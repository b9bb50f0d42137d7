# The digests of credentials.plan cover this file: do not edit it.
- hosts: all
  gather_facts: false
  vars: {base: /tmp/plumb-released-credentials}
  tasks:
    - name: a file for ${env('SAMPLE_TOKEN')}
      copy: {dest: "${base}-file", content: "${env('SAMPLE_TOKEN')}", mode: "0600"}
    - name: a command
      command: {cmd: "true ${item} ${env('OTHER_TOKEN')}", creates: "${base}-made"}
      loop: [--token=hush-a, --token=hush-b]
    - name: a job
      cron: {name: dump, job: mysqldump -phush shop, user: root, cron_file: "${base}-table"}
