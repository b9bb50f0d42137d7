# title: virtual environment

# include remote/cleanup.sh
# Python leaves its temporary files behind when it is interrupted.
temporary || exit
export TMPDIR="$_tmp"
[ -z "$PLUMB_UMASK" ] || umask "$PLUMB_UMASK"
dir=$1 python=$2 site=$3
shift 3
if [ $# = 0 ]; then
  if command -v virtualenv >/dev/null; then set -- virtualenv; else set -- "${python:-python3}" -m venv; fi
fi
case $* in *venv) ;; *) python= ;; esac
case $* in *' -m venv') python= ;; esac
# After an interrupted creation, these records would keep Python from installing pip.
[ -e "$dir/bin/pip" ] || rm -rf -- "$dir"/lib/python*/site-packages/pip-*.dist-info
"$@" ${python:+-p "$python"} ${site:+--system-site-packages} "$dir"
