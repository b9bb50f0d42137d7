doc: >-
  Installs a package for all users with the dependencies of a lock file, which the module npm cannot, and installs it again if one of
  its files has changed.
args:
  name: {doc: The package., example: configurable-http-proxy}
  version: {doc: Its version. The lock file counts only if it has the same., example: 5.1.0}
  lock: {doc: The text of package-lock.json., example: "'{}'"}
  npm: {type: path, doc: The archive of npm itself., example: /usr/local/lib/npm.tgz}
  registry: {doc: The registry., example: "https://npm.example.com/"}
vars:
  directory: /usr/local/lib/node_modules/${name}
  words: ["${name}", "${directory}", "${npm}", "${registry}", '${to_json({"dependencies": {name: version}})}']
probes:
  installed: {file: "${directory}/package.json", regex: '^  "version": "(.*)"', missing: absent}
  changed: {command: [sh, -c, 'cd "$1" && sha256sum --check --status .sha256sums || exit 1', sh, "${directory}"], read: status, concurrent: true}
properties:
  version:
    now: installed
    wanted: version
    steps: [{script: [locked_npm_package.sh, "${words}"], input: "${lock}"}]
  files:
    when: installed == version
    now: (changed == 0)?then("as installed", "changed or unverified")
    wanted: '"as installed"'
    steps: [{script: [locked_npm_package.sh, "${words}"], input: "${lock}"}]
footprint:
  - writes: ${directory}/package.json
  - {affects: "${directory}", tree: true}
