# title: packages of Python

# include host/files/exists.sh
pip=$1 latest=$2 file=$3
shift 3
export PYTHONDONTWRITEBYTECODE=1
if [ "$file" ] && is_file "$file"; then echo file; cat -- "$file" || exit 2; fi
printf '\0'
[ "$pip" ] || pip=$(command -v pip3 || command -v pip) || exit 0
command -v "$pip" >/dev/null || exit 0
"$pip" --disable-pip-version-check --no-cache-dir list --format=json || exit 2
printf '\0'
[ "$latest" = true ] || exit 0
"$pip" --disable-pip-version-check --no-cache-dir list --outdated --format=json "$@" || exit 2
