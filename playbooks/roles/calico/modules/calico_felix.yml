doc: Refuses a node whose Felix crashes again and again. It is started anew each time, so a single look finds it running.
args:
  seconds: {type: int, default: 60, doc: The age that a Felix must reach. The probe waits for it., example: 60}
probes:
  ends: {script: [calico_felix.sh, "${seconds}"], concurrent: true}
properties:
  felix:
    when: ends?has_content
    now: '"crashes repeatedly"'
    wanted: '"keeps running"'
    refuse: |
      Calico's Felix has ended twice, each time less than ${seconds} seconds after its start. New containers get no routes and no rules.
      ${ends}
      Remove the cause, and apply again. The whole log is in /var/log/calico/felix.
footprint:
  - {observes: Calico node}
