doc: Reinstalls Debian packages whose programs or libraries are missing or were changed.
args:
  name:
    type: list
    doc: The packages. One that is not installed is left alone.
    example: "[etcd-server]"
vars:
  # Prints "PACKAGE: FILE". The pattern leaves out configuration files, and manuals, which many hosts do not install.
  list: |
    for package; do
      dpkg --verify "$package" 2>/dev/null |
        sed -nE "s,^(missing|..5......) +((/usr)?/(s?bin|lib|libexec|share/java)/.*),$package: \2,p" | head -n 1
    done
  reinstall: |
    export DEBIAN_FRONTEND=noninteractive
    apt-get update -qq
    apt-get install -qy --reinstall --no-install-recommends -o DPkg::Lock::Timeout=120 -o Dpkg::Options::=--force-confold "$@"
probes:
  damaged: {command: [sh, -c, "${list}", sh, '${name?map(package -> package?keep_before("="))}']}
properties:
  files:
    now: damaged?has_content?then("damaged (" + damaged?replace("\n", ", ") + ")", "as packaged")
    wanted: '"as packaged"'
    steps:
      - run: [sh, -c, "${reinstall}", sh, '${name?filter(package -> damaged?contains(package?keep_before("=") + ": "))}']
footprint: []
