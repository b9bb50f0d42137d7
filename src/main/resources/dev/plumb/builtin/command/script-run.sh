# title: script
# Arguments: the interpreter, if any, then those of the script, which is in an archive on standard input.
# include remote/cleanup.sh
# include remote/untar.sh
task_path=$PATH PATH=$PATH:SYSTEM_PATH
interpreter=$1
shift
# Programs cannot start from a file system that is mounted with noexec.
for directory in "${TMPDIR:-/tmp}" /var/tmp "$HOME" /dev/shm; do
  temporary "$directory" 2>/dev/null || continue
  true >"$_tmp/script" && chmod 700 "$_tmp/script" && { [ "$interpreter" ] || [ -x "$_tmp/script" ]; } && break
  rm -rf -- "$_tmp"
  _tmp=
done
[ "$_tmp" ] || { echo 'plumb: no temporary directory allows programs; set TMPDIR to one, or set executable' >&2; exit 126; }
# The archive reveals a stream that ends too early.
rm -f -- "$_tmp/script" && (cd -- "$_tmp" && untar -xf) || exit
PATH=$task_path $interpreter "$_tmp/script" "$@" </dev/null
