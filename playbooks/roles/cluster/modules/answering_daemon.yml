doc: Restarts a service that runs but does not answer. A service that does not run is left alone.
args:
  name: {doc: The service., example: docker}
  request: {type: list, default: ['true'], doc: "A command that only reads, and ends with any answer or refusal.", example: "[docker, ps]"}
  patience: {type: int, default: 30, doc: The seconds that the answer can take., example: 60}
probes:
  answers: {script: [answering_daemon-ask.sh, "${name}", "${patience}", "${request}"], missing: 'yes', concurrent: true}
properties:
  answering:
    now: answers
    wanted: '"yes"'
    steps: [{script: [answering_daemon-restart.sh, "${name}.service"]}]
footprint:
  - {resource: answering daemon, name: "${name}"}
  - {resource: running service, name: "${name}.service", state: affected}
