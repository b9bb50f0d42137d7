# title: with login:
# Runs its arguments with the first credentials that the server accepts: root without a password if PLUMB_IMPLICIT_ADMIN
# is set; those of the task and of its configuration file; the password that the task gives to the login user itself.
# PLUMB_OPTIONS has the options of the client, one on each line.

# include remote/cleanup.sh
config=${PLUMB_CONFIG:-$HOME/.my.cnf}
temporary || exit
export MYSQL_TEST_LOGIN_FILE="${MYSQL_TEST_LOGIN_FILE:-$HOME/.mylogin.cnf}"
export HOME="$_tmp"
try() (
  set -f
  IFS='
'
  # shellcheck disable=SC2086 # split on purpose
  mysql $PLUMB_OPTIONS "$@" -e '' </dev/null 2>&1
)
# A password in the file would override MYSQL_PWD.
configure() { [ ! -f "$config" ] || sed "${MYSQL_PWD:+/^[[:space:]]*pass/d}" "$config" >"$_tmp/.my.cnf" || exit; }
if [ "$PLUMB_IMPLICIT_ADMIN" ] && (unset MYSQL_PWD; try --user=root) >/dev/null; then
  unset MYSQL_PWD
  printf '[client]\nuser=root\n' >"$_tmp/.my.cnf"
  for word; do shift; case $word in --user=*) ;; *) set -- "$@" "$word" ;; esac; done
else
  configure
  if [ "$PLUMB_NEW_PASSWORD" ]; then
    case $(try) in *"Access denied for user '$PLUMB_ACCOUNT'@"*) export MYSQL_PWD="$PLUMB_NEW_PASSWORD"; configure ;; esac
  fi
fi
"$@"
