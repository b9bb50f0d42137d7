# title: run a module of Ansible
# $1  where the module expects its arguments: "stdin" or "file"
# $@  its interpreter, or "auto"; none for a binary
#
# The first line of the input has the arguments, escaped for %b; the rest is the program. Prints what the module prints,
# and ends with status 0 if that may be a result: a module that fails has one too.
# include remote/cleanup.sh

arguments_in=$1
shift
# The libraries of a host are usually those of its python3.
if [ "${1-}" = auto ]; then
  case $(python3 -V </dev/null 2>/dev/null) in 'Python 3.9.'* | 'Python 3.'[1-9][0-9].*) set -- python3 ;; esac
fi
if [ "${1-}" = auto ]; then
  # The order of Ansible's INTERPRETER_PYTHON_FALLBACK. A version manager has wrappers that do not run.
  for python in python3.14 python3.13 python3.12 python3.11 python3.10 python3.9 /usr/bin/python3 python3; do
    ! "$python" -V </dev/null >/dev/null 2>&1 || break
  done
  set -- "$python"
fi
IFS= read -r arguments || exit
temporary || exit
cat >"$_tmp/module" && chmod 700 "$_tmp/module" || exit
printf %b "$arguments" >"$_tmp/arguments" || exit
if [ "$arguments_in" = stdin ]; then
  "$@" "$_tmp/module" <"$_tmp/arguments" >"$_tmp/result"
else
  "$@" "$_tmp/module" "$_tmp/arguments" </dev/null >"$_tmp/result"
fi
status=$?
cat "$_tmp/result" || exit
grep -q '^[[:space:]]*{' "$_tmp/result" || exit "$status"
