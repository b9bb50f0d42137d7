# Prometheus alert rules for plumb watch and for --report prometheus=FILE (docs/guide/watching.md).
groups:
  - name: plumb
    rules:
      - alert: PlumbDrift
        expr: plumb_task_drift == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Task "{{ $labels.task }}" has drift on {{ $labels.host }}'

      - alert: PlumbTaskFailing
        expr: plumb_host_tasks{state=~"failed|refused"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'A task on {{ $labels.host }} has the state {{ $labels.state }}, so later tasks are not checked'

      - alert: PlumbHostUnreachable
        expr: plumb_host_reachable == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'plumb cannot reach {{ $labels.host }}'

      - alert: PlumbRepairSuspended
        expr: plumb_watch_repair_suspended == 1
        labels: {severity: warning}
        annotations:
          summary: 'Task "{{ $labels.task }}" on {{ $labels.host }} drifts again and again; its repair is suspended'

      - alert: PlumbRepairFailed
        expr: increase(plumb_watch_repair_failures_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: 'A repair or its handler failed; see plumb runs'

      - alert: PlumbProjectInvalid
        expr: plumb_watch_project_valid == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The project has errors, so no host is checked'

      - alert: PlumbOnChangeFailed
        expr: increase(plumb_watch_on_change_failures_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: 'The command of --on-change failed'

      - alert: PlumbWatchStalled
        expr: time() - plumb_run_timestamp_seconds > on (job, instance) group_left () 3 * plumb_watch_interval_seconds + 600
        labels: {severity: warning}
        annotations:
          summary: 'plumb watch has finished no check of {{ $labels.playbook }} for several intervals'

      # For a check that cron runs at least daily.
      - alert: PlumbCheckOutdated
        expr: time() - plumb_run_timestamp_seconds{mode="check"} > 26 * 3600 unless on (job, instance) plumb_watch_interval_seconds
        labels: {severity: warning}
        annotations:
          summary: 'The last check of {{ $labels.playbook }} is older than a day'

      - alert: PlumbWatchDown
        expr: up{job="plumb"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Prometheus cannot scrape plumb watch at {{ $labels.instance }}'
