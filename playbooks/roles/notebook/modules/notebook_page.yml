doc: Requires that the notebook lists its files for a request with the token, and for no other. An apply waits until it does.
args:
  url: {doc: The notebook or its proxy., example: "http://127.0.0.1:8888"}
  token_file: {default: '', doc: "The file with the token. Without one, only the version is requested.", example: /etc/plumb-cluster/jupyter-token}
  patience: {type: int, default: 180, doc: The seconds to wait., example: 60}
  advice: {default: '', doc: What to print if the time is up., example: Read the journal.}
vars:
  ask: |
    get() { curl -q --silent --noproxy '*' --max-time 10 --output /dev/null --write-out '%{http_code}' "$@"; }
    page() {
      if [ -z "$2" ]; then status=$(get "$1/api"); else status=$(sed 's/^/Authorization: token /' "$2" | get --header @- "$1/api/contents"); fi
      case $status in
        200) if [ -n "$2" ] && [ "$(get "$1/api/contents")" = 200 ]; then echo 'served without the token'; else echo served; fi ;;
        000 | '') echo 'no answer' ;;
        *) echo "status $status" ;;
      esac
    }
  wait: |
    end=$(($(date +%s) + $3))
    until found=$(page "$1" "$2") && [ "$found" = served ]; do
      [ "$(date +%s)" -lt "$end" ] || { echo "The notebook at $1: $found. $4" >&2; exit 1; }
      sleep 2
    done
probes:
  found: {command: [sh, -c, '${ask}page "$@"', sh, "${url}", "${token_file}"]}
properties:
  page:
    now: found
    wanted: '"served"'
    steps: [{run: [sh, -c, "# wait for the notebook at\n${ask}${wait}", sh, "${url}", "${token_file}", "${patience}", "${advice}"]}]
footprint: []
