# title: or take the repository back:
# Runs the update of the package lists. If that fails, a new source would make each later one fail too.
# Arguments: the marker of the pending update, and the command.
# Input: for each changed file "remove PATH", or "restore PATH" and its former lines, each behind a "|".

marker=$1 former=$(cat)
shift
"$@" </dev/null && exit
status=$?
printf '%s\n' "$former" | while IFS= read -r line; do
  case $line in
    'remove '*) rm -f -- "${line#* }" ;;
    'restore '*) file=${line#* } && true >"$file" ;;
    *) printf '%s\n' "${line#?}" >>"$file" ;;
  esac || exit
done && rm -f -- "$marker" && echo "plumb: the update has failed, so the repository was taken out of apt's sources again" >&2
exit $status
