# title: packages of Python

# include host/files/exists.sh
pip=$1 latest=$2 file=$3
shift 3
export PYTHONDONTWRITEBYTECODE=1
# requirements FILE DEPTH: prints it with the local files that it includes, which pip looks for next to it.
# shellcheck disable=SC2094 # dirname does not write the file
requirements() (
  while IFS= read -r line || [ "$line" ]; do
    included=
    case $line in
      -r* | --requirement*) included=$(printf '%s\n' "$line" | sed -E 's/^(-r|--requirement=?)[[:space:]]*//; s/[[:space:]]+(#.*)?$//') ;;
    esac
    case $included in '' | /*) ;; *) included=$(dirname -- "$1")/$included ;; esac
    if [ -f "$included" ] && [ "$2" -lt 8 ]; then
      printf '#included %s\n' "$(cd -- "${included%/*}/" && pwd)/${included##*/}"
      requirements "$included" $(($2 + 1)) || exit
    else
      printf '%s\n' "$line"
    fi
  done <"$1"
)
if [ "$file" ] && is_file "$file"; then echo file; requirements "$file" 0 || exit 2; fi
printf '\0'
[ "$pip" ] || pip=$(command -v pip3 || command -v pip) || exit 0
command -v "$pip" >/dev/null || exit 0
"$pip" --disable-pip-version-check --no-cache-dir list --format=json || exit 2
printf '\0'
if [ "$latest" = true ]; then
  outdated=$("$pip" --disable-pip-version-check --no-cache-dir list --outdated --format=json "$@") || exit 2
  printf '%s\n' "$outdated"
  # A limit can exclude the newest version. Before 21.2, pip cannot list the others.
  { printf '%s\n' "$PLUMB_LATEST"; [ ! -f "$file" ] || requirements "$file" 0; } |
    sed -nE 's/^ *([[:alnum:]][[:alnum:]._-]*)[^;#]*(<|[~!=]=).*/\1/p' | while read -r name; do
      printf '%s\n' "$outdated" | grep -qiE "\"$(printf '%s\n' "$name" | sed -E 's/[._-]+/[._-]+/g')\"" || continue
      printf '#versions %s:%s\n' "$name" "$("$pip" --disable-pip-version-check --no-cache-dir index versions "$@" "$name" </dev/null 2>/dev/null | sed -n 's/^Available versions: //p')"
    done
fi
printf '\0'
# Only pip can evaluate markers and extras. Without any source of packages, it succeeds if nothing is missing.
[ ! -f "$file" ] || PLUMB_CONDITIONAL=$(requirements "$file" 0 | sed -E 's/(^|[[:space:]])#.*//; s/--hash[= ][^ ]+//g; s/\\$//' | grep -E '^ *[[:alnum:]][^/@]*[[;][^/@]*$')
[ "$PLUMB_CONDITIONAL" ] || exit 0
unset PIP_FIND_LINKS
printf '%s\n' "$PLUMB_CONDITIONAL" | PIP_CONFIG_FILE=/dev/null PIP_BREAK_SYSTEM_PACKAGES=1 \
  "$pip" --disable-pip-version-check --no-cache-dir install --dry-run --no-index ${PLUMB_NO_DEPS:+--no-deps} -r /dev/stdin >/dev/null 2>&1
# Before 22.2, pip has no --dry-run and exits with 2.
case $? in 0) echo met ;; 1) echo unmet ;; esac
