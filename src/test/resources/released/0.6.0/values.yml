# The digests of values.plan cover this file: do not edit it.
- hosts: all
  tasks:
    - name: times and a random number
      copy:
        dest: /tmp/plumb-released-files/new
        content: "{{ now(utc=true).isoformat() }} {{ ansible_date_time.epoch }} {{ lookup('pipe', 'date +%s') }} {{ 1000000000 | random }}\n"
        mode: "0644"
