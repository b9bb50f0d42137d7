# title: relations of new packages
# Arguments: packages. Prints the name of each directory in /etc that belongs to one installed program, which none
# of the packages or their dependencies mentions in its relations or its description.
# With --print-uris apt changes nothing, and takes half the time of a simulation, which also orders the steps.
incoming=$(apt-get --print-uris --assume-yes --install-recommends install -- "$@" | while IFS= read -r line; do
  case $line in
    'The following '*' will be '*) listed=yes ;;
    ' '*) [ -z "$listed" ] || printf '%s\n' "$line" ;;
    *) listed= ;;
  esac
done)
# shellcheck disable=SC2086 # split on purpose
[ "$incoming" ] && records=$(apt-cache show -- $incoming) || exit 0
set --
for directory in /etc/*/; do
  case ${directory#/etc/} in *[!a-z0-9/-]*) ;; *) set -- "$@" "${directory%/}" ;; esac
done
dpkg-query -S "$@" 2>/dev/null | while read -r line; do
  program=${line##*: /etc/}
  case $records in *"$program"*) continue ;; esac
  for owner in ${line%: *}; do
    case $owner in *"$program"*) ;; *) continue 2 ;; esac
  done
  printf '%s\n' "$program"
done
