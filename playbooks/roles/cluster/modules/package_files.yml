doc: Reinstalls Debian packages whose programs or libraries are missing, were changed or cannot be executed.
args:
  name:
    type: list
    doc: The packages. One that is not installed is left alone.
    example: "[etcd-server]"
vars:
  # Prints "PACKAGE: FILE". The pattern leaves out configuration files, and manuals, which many hosts do not install.
  # Digests are computed only if a file is missing or was touched after the installation.
  list: |
    for package; do
      sums=/var/lib/dpkg/info/$package.md5sums
      [ ! -e "$sums" ] || sed -nE 's,^[0-9a-f]+  ((usr/)?(s?bin|lib|libexec|share/java)/),/\1,p' "$sums" |
        xargs -r -d '\n' sh -c 'find "$@" -maxdepth 0 -newercc "$0"' "$sums" 2>&1 | grep -q . || continue
      [ ! -e "$sums" ] || sed -nE 's,^[0-9a-f]+  ((usr/)?s?bin/),/\1,p' "$sums" |
        xargs -r -d '\n' sh -c 'find "$@" -maxdepth 0 -type f ! -perm /111 -printf "$0: %p\n" 2>/dev/null' "$package"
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
