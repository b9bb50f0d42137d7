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
  # With this strategy, the package contains its dependencies.
  install: |
    # npm install
    set -e
    umask 022
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    cd "$work"
    cat >package-lock.json
    printf %s "$5" >package.json
    tar -xzf "$3"
    node package/bin/npm-cli.js install --install-strategy=shallow --ignore-scripts --cache cache --no-audit --no-fund --no-update-notifier --registry "$4"
    (cd "node_modules/$1" && find . -type f -exec sha256sum {} + >"$work/sums" && mv "$work/sums" .sha256sums)
    mkdir -p "$(dirname "$2")"
    rm -rf "$2.new"
    cp -R "node_modules/$1" "$2.new"
    rm -rf "$2/package.json" "$2"
    mv "$2.new" "$2"
  words: [sh, -c, "${install}", sh, "${name}", "${directory}", "${npm}", "${registry}", '${to_json({"dependencies": {name: version}})}']
probes:
  installed: {file: "${directory}/package.json", regex: '^  "version": "(.*)"', missing: absent}
  changed: {command: [sh, -c, 'cd "$1" && sha256sum --check --status .sha256sums || exit 1', sh, "${directory}"], read: status}
properties:
  version:
    now: installed
    wanted: version
    steps: [{run: ["${words}"], input: "${lock}"}]
  files:
    when: installed == version
    now: (changed == 0)?then("as installed", "changed or unverified")
    wanted: '"as installed"'
    steps: [{run: ["${words}"], input: "${lock}"}]
footprint:
  - writes: ${directory}/package.json
  - {affects: "${directory}", tree: true}
