doc: Requires that a running notebook can start its Python kernel, and restores the temporary directories of its container.
args:
  only_with: {type: path, doc: The target of a mount that marks the containers., example: /home/calico}
  files: {type: path, doc: The notebook's home directory on the host., example: /var/lib/plumb-notebooks/files}
  uid: {type: int, doc: The id of the notebook's user., example: 1000}
vars:
  # Imports the kernel as its start would. A real start would write into the home directory.
  inside: |
    [ -z "$JUPYTER_RUNTIME_DIR" ] || { [ -w /tmp ] && [ -w "$JUPYTER_RUNTIME_DIR" ]; } || { echo directories; exit; }
    python=python3 own=$HOME/.local/share/jupyter/kernels/python3/kernel.json
    command -v python3 >/dev/null || exit 0
    [ ! -e "$own" ] || python=$(python3 -I -c 'import json, sys; print(json.load(sys.stdin)["argv"][0])' <"$own" 2>&1) ||
      { echo "kernel $own is invalid"; exit; }
    case $python in python) python=python3 ;; esac
    command -v "$python" >/dev/null || { echo "kernel $own names the missing program $python"; exit; }
    case $(basename "$python") in python*) ;; *) exit 0 ;; esac
    shown=$("$python" -B -m ipykernel_launcher --version 2>&1) ||
      echo kernel $(echo "$shown" | grep -o "$HOME/[^\")]*" | tail -n 1) "$(echo "$shown" | tail -n 1)"
  # Prints "ID KIND DETAIL". A container that ends meanwhile is the subject of the request for the page.
  list: |
    systemctl is-active --quiet docker.service || exit 0
    running() { timeout 60 docker ps --filter "volume=$1" --filter 'name=^(mesos-|jupyter[.])' --filter status=running --quiet; }
    found=$(running "$1") || exit
    for id in $found; do
      shown=$(timeout 120 docker exec "$id" sh -c "$2" 2>&1) || { running "$1" | grep -q "$id" || continue; shown="container $shown"; }
      [ -z "$shown" ] || { echo "$id $shown" | head -n 1; break; }
    done
  id: ${found?keep_before(" ")}
  kind: ${found?keep_after(" ")?keep_before(" ")}
  detail: ${found?keep_after(" ")?keep_after(" ")}
probes:
  found: {command: [sh, -c, "${list}", sh, "${only_with}", "${inside}"]}
properties:
  temporary_directories:
    when: kind == "directories"
    now: '"not writable"'
    wanted: '"writable"'
    steps:
      - run: [docker, exec, --user, root, "${id}", sh, -c, 'install -d -m 1777 /tmp && mkdir -p "$JUPYTER_RUNTIME_DIR" && chown -h "$0" "$JUPYTER_RUNTIME_DIR"', "${uid}"]
      - run: [docker, exec, "${id}", sh, -c, 'chmod 700 "$JUPYTER_RUNTIME_DIR"']
  kernel:
    when: kind == "kernel" || kind == "container"
    now: '"cannot start (" + detail + ")"'
    wanted: '"refused until you remove the cause"'
    steps:
      - run: [sh, -c, "# report the kernel\ncat >&2; exit 1"]
        input: |
          The notebook cannot start a kernel: ${detail}
          If the cause is a file of its home directory, rename it in ${files}. Otherwise replace the container, which ends its kernels:
              docker stop ${id}
footprint: []
