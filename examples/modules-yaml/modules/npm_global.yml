doc: Manages a package that npm installs globally.
args:
  name: {doc: The package., example: typescript}
  version: {doc: 'Its exact version, or "absent".', example: 5.4.5}
probes:
  tree:
    command: [npm, ls, --global, --json, --depth=0, "${name}"]
    # npm ends with 1 when the package is not installed.
    statuses: [0, 1]
    read: json
properties:
  version:
    now: (tree.dependencies[name].version)!"absent"
    wanted: version
    steps:
      - run: [npm, install, --global, "${name}@${version}"]
        when: version != "absent"
      - run: [npm, uninstall, --global, "${name}"]
        when: version == "absent"
footprint:
  - resource: global npm package
    name: ${name}
    settings: {version: "${version}"}
  - installs_packages: true
    when: version != "absent"
