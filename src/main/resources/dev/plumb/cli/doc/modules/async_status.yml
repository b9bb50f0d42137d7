returns:
  ansible_job_id, started, finished: The job and its progress.
  rc, stdout, stdout_lines, stderr, stderr_lines: The exit status and the output.
  erased: With mode cleanup, the job that was removed.
differences:
  - A task with several steps, such as `copy`, runs to its end before the play goes on; its job is finished at once.
  - The result has the output of the job, not the keys of its module.
  - "`started` and `finished` are booleans, not 1 and 0."
examples: |
  - name: wait for a task with poll 0
    async_status:
      jid: ${migration.ansible_job_id}
    register: job
    until: job.finished
    retries: 60
    delay: 10
