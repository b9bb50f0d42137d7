- shell: echo "[$LC_ALL]"
  environment: {LC_ALL: C.UTF-8}
  register: given
- script: hello.sh
  environment: {LC_ALL: POSIX}
  register: script
- command: env
  register: inherited
- command: {cmd: echo $HOME, expand_argument_vars: false}
  register: literal
- shell: {cmd: "echo $0", executable: sh}
  register: named
- shell: echo ${item} >>${dir}/items; test ${item} = 2
  loop: [1, 2, 3]
  loop_control: {break_when: answer.rc == 0}
  register: answer
  failed_when: false
- shell: test "$(xargs <${dir}/items)" = '1 2'
- copy: {dest: "${dir}/job", content: a}
  async: 60
  poll: 0
  loop: [1, 2]
  register: jobs
- async_status: {jid: "${item.ansible_job_id}"}
  loop: "${jobs.results}"
  register: statuses
- assert:
    that:
      - given.stdout == '[C.UTF-8]' && script.stdout == 'hello [POSIX]'
      - "!inherited.stdout_lines?seq_contains('LC_ALL=')"
      - literal.stdout == '$HOME' && named.stdout == 'sh'
      - given.delta?matches('0:..:..[.].{6}') && given.start?? && given.end?? && given.msg == ''
      - statuses.results[0].changed && !statuses.results[1].changed
    fail_msg: [one line, another]
- name: a directory for temporary files that cannot be used, as with noexec
  script: hello.sh
  environment: {TMPDIR: /proc}
