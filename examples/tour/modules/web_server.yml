# The hosts of the tour have no service manager. On a real host, use the module service.
doc: Keeps the JDK's web server running on the loopback address.
args:
  program: {type: path, doc: The JDK's jwebserver., example: /usr/bin/jwebserver}
  directory: {type: path, doc: The directory to serve., example: /srv/www}
  port: {type: int, doc: The port to listen on., example: 8000}
  pid_file: {type: path, doc: The file for the process id., example: /srv/server.pid}
probes:
  found: {script: [is-running.sh, "${pid_file}", "${directory}"], read: status}
properties:
  state:
    now: (found == 0)?then("running", "stopped")
    wanted: '"running"'
    steps:
      - script: [start.sh, "${pid_file}", "${program}", "${directory}", "${port}"]
footprint:
  - needs: ${directory}
  - writes: ${pid_file}
  - resource: web server
    name: ${port}
