doc: Ends the containers of the scheduler's services whose image has been replaced or that have no network, so that it launches them again.
args:
  images: {type: list, doc: The names of the services' images., example: "[jupyter:latest]"}
vars:
  tasks: ${found?split("\n")?filter(line -> line?has_content)?map(line -> line?split(" "))?filter(task -> images?seq_contains(task[1]))}
  outdated: ${tasks?filter(task -> task[2] == "old")}
  disconnected: ${tasks?filter(task -> task[2] == "disconnected")}
probes:
  found: {script: [mesos_task_images-list.sh], concurrent: true}
properties:
  image:
    when: outdated?has_content
    now: '"an old " + outdated?map(task -> task[1])?join(", ")'
    wanted: '"the current one, in a new container"'
    steps: [{script: [mesos_task_images-stop.sh, "${outdated?map(task -> task[0])}"]}]
  network:
    when: disconnected?has_content
    now: '"none for a container of " + disconnected?map(task -> task[1])?join(", ")'
    wanted: '"connected, in a new container"'
    steps: [{script: [mesos_task_images-stop.sh, "${disconnected?map(task -> task[0])}"]}]
footprint:
  - {observes: image, name: '${images?map(name -> name?matches(".*:[^/]*")?then(name, name + ":latest"))}'}
  - {resource: running containers, state: affected}
