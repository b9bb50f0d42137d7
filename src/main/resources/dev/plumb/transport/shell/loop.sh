# The program on a host; ShellLoop describes its protocol.
# Arguments: the greeting; after sudo also "=" with the LC_ALL of the login, and SSH_CONNECTION, which sudo removes.
#
# It is sent as one line through the login shell of a user, which may be any shell. So each command ends with a
# semicolon, and the code has no single quote or exclamation mark.
#
# Outputs may vanish at any time: logind empties /dev/shm when the last session of an ordinary user ends. So
# whether they hold something is asked before whether they exist.

# Messages of the shell itself (bash reports killed children) do not belong to the protocol. bash takes even
# options from the environment.
exec 2>/dev/null; set +aCefuvx; umask o-w;

# Each variable begins with an underscore and is unset first: one that the host exports would otherwise stay
# exported, with the value that it has here.
unset CDPATH ENV _before _block _blocks _boot _code _deadline _dir _end _flags _found _held _holder _init;
unset _journal _late _left _locale _lock _mine _name _nonce _outputs _own _pid _place _places _run _script _seen _size;
unset _staged _untidy _word;
# For the programs of users: see Command.LOCALE_OF_THE_LOGIN. sudo itself was started with LC_ALL=C.
_locale=$LC_ALL; if [ "$2" ] && [ "$LC_ALL" = C ]; then _locale=${2#=}; fi;
LC_ALL=C; export LC_ALL;
if [ "$3" ]; then SSH_CONNECTION=$3; export SSH_CONNECTION; fi;
PATH=${PATH:-/usr/bin:/bin}:/usr/local/sbin:/usr/sbin:/sbin; export PATH;
case $1 in *here*) ;; *) cd || cd /; esac;

case $1 in late*) _late=yes; esac;
# include lock-seen.sh

# Directories of loops and scripts that were killed are removed.
# include remote/sweep.sh
for _place in /dev/shm /tmp /var/tmp ${TMPDIR:+"$TMPDIR"}; do sweep "$_place"; done;
# include remote/journal.sh
_places="/tmp /var/tmp /dev/shm"; if [ -O / ]; then _places="/dev/shm /tmp /var/tmp"; fi;

# Whether the directory for outputs has space for small ones.
space() { printf %65536s x >"$_dir/c" && echo >"$_dir/c"; };

# Makes "$_dir", the directory for outputs, in the first place that has space. Neither logind nor another
# user removes it, but a command can.
renew() {
  [ -z "$_dir" ] || rm -rf "$_dir";
  for _place in $_places; do
    # shellcheck disable=SC2086 # split on purpose
    if _dir=$(mktemp -d $_place/$_own-XXXXXXXXXX) && space; then return 0; fi;
    rm -rf "$_dir";
  done;
  return 1;
};

renew || {
  echo;
  if (exec /bin/sh -c :); then
    echo "plumb: cannot create a file in /dev/shm, /tmp or /var/tmp";
  else echo "plumb: cannot start programs"; fi;
  exit 1;
};

# Removes the files of "$_staged" that did not get their names: see write.sh.
drop() {
  # shellcheck disable=SC2086 # split on purpose
  for _word in $_staged; do if [ -e "$_word" ]; then rm -f $_staged; fi; done; _staged=;
};

# A signal calls it, too: it may arrive while the shell exits.
quit() { drop; [ -z "$_dir" ] || rm -rf "$_dir"; _dir=; }; trap quit EXIT; trap "quit; exit 1" HUP INT TERM PIPE;
full() { echo "$_nonce full"; exit 1; };

# Replaces the directory if it is gone or full.
ready() { space || renew || full; };

# take SIZE: copies exactly so many bytes from standard input.
take() { head -c "$1"; };
# Some implementations of head read ahead (BusyBox does); then it is dd, in ever smaller blocks.
if echo abcd | { head -c 2 >/dev/null; read -r _word; [ "$_word" = cd ]; }; then :; else
  take() {
    _left=$1;
    for _block in 65536 512 1; do
      _blocks=$((_left / _block)); _left=$((_left % _block));
      [ $_blocks = 0 ] || dd bs=$_block count=$_blocks iflag=fullblock 2>/dev/null || return 1;
    done;
  };
fi;

# ended JOB STATUS: reports how a job ended, with "o" and "e" if it printed to stdout and stderr, and "f" if
# its outputs may be incomplete. They stay on disk.
ended() {
  _code=$2; _flags=f;
  if [ -s "$_dir/$1.o" ]; then _flags=o; _outputs="$_outputs $_dir/$1.o $_dir/s";
  elif [ -e "$_dir/$1.o" ]; then _flags=; fi;
  if [ -s "$_dir/$1.e" ]; then _flags=${_flags}e; _outputs="$_outputs $_dir/$1.e $_dir/s"; fi;
  echo "$_nonce $1 $_code $_flags";
};

# begin JOB: opens the outputs of a job, to write and to read, so that it needs their names no more.
begin() {
  ready;
  # shellcheck disable=SC2094 # on purpose
  exec 5>"$_dir/$1.o" 6>"$_dir/$1.e" 3<"$_dir/$1.o" 4<"$_dir/$1.e";
};

# sent JOB STATUS: as ended, but sends the outputs that begin opened.
sent() {
  _code=$2; _flags=;
  if [ -s "$_dir/$1.o" ]; then _flags=o; fi;
  if [ -s "$_dir/$1.e" ]; then _flags=${_flags}e; fi;
  if [ -e "$_dir/$1.o" ] && [ -e "$_dir/$1.e" ]; then echo >"$_dir/$1.c" || _flags=${_flags}f;
  else _flags=oe; fi;
  echo "$_nonce $1 $_code $_flags";
  case $_flags in *o*) cat <&3; echo "$_nonce" ;; esac;
  case $_flags in *e*) cat <&4; echo "$_nonce" ;; esac;
  exec 3<&- 4<&- 5>&- 6>&-;
};

# input JOB SIZE: stores what a job reads.
input() {
  ready; take "$2" >"$_dir/$1.i" && IFS= read -r _word && [ "$_word" = ok ] || full;
};

# finish stay|bye: sends all outputs that were left on disk. The text between two of them is written only
# now, so that no command can have read it.
finish() {
  drop; echo "$_nonce data"; _end=lost;
  # shellcheck disable=SC2086 # split on purpose
  if echo "$_nonce" >"$_dir/s"; then if [ -z "$_outputs" ] || cat $_outputs; then _end="done"; fi; fi;
  echo "$_nonce $_end $1"; rm -f "$_dir"/*;
};
run() { eval "$_script"; };

_untidy=; if [ -s "$_journal" ]; then _untidy=" untidy"; fi;
echo; echo "$1 $$ $_dir$_untidy";

# A script that is not complete, because the connection broke, is not run.
while read -r _nonce _size; do
  _outputs=; _script=$(take "$_size"; echo .); _script=${_script%.};
  [ ${#_script} = "$_size" ] || exit 1;
  ready; run;
done
