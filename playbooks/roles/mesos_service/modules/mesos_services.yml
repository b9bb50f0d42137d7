doc: Requires that the scheduler runs the services as declared. An apply waits until it does.
args:
  scheduler: {type: path, doc: The program scheduler.py., example: /usr/local/lib/mesos-scheduler/scheduler.py}
  config: {type: path, doc: Its configuration., example: /etc/mesos-scheduler/services.json}
  declaration: {doc: "The text of that file, which a check has not written.", example: "'{}'"}
  except: {type: list, default: [], doc: Services that need not run., example: "[ssh-node2]"}
  patience: {type: int, default: 120, doc: The seconds to wait., example: 60}
vars:
  exceptions: ${except?map(name -> "--except=" + name)}
probes:
  found: {command: ["${scheduler}", status, --config=/dev/stdin, "${exceptions}"], input: "${declaration}", statuses: [0, 1], missing: unknown}
properties:
  services:
    now: found?replace("\n", "; ")
    wanted: '"all services run"'
    steps: [{run: ["${scheduler}", wait, "--config=${config}", "--seconds=${patience}", "${exceptions}"]}]
footprint:
  - {observes: running containers}
  - {observes: Calico node}
  - {observes: Weave router}
  - {observes: running service, name: [docker.service, zookeeper.service, mesos-master.service, mesos-agent.service, mesos-scheduler.service]}
  - {resource: running containers, state: affected}
