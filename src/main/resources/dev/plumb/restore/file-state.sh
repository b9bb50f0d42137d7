# title: compare with the former state:
# usage: PATH WITH_DIGEST WITH_EXTENDED
# The path has no links, so what lies behind a link in its place is another file.
# include describe.sh
parent=${1%/*}
until [ -d "$parent/" ]; do parent=${parent%/*}; done
cd -P -- "$parent/" || exit
here
entry_name=${1##*/}
[ "${work_dir%/}" = "${1%/*}" ] && { [ -e "./$entry_name" ] || [ -L "./$entry_name" ]; } || exit 0
stat -c 'S %f %u %g' -- "./$entry_name" || exit
if [ -L "./$entry_name" ]; then target "./$entry_name"; exit; fi
[ -z "$3" ] || extended "./$entry_name"
if [ "$2" ] && [ -f "./$entry_name" ]; then
  opened
  digest=$(sha256sum <&3) && echo "D ${digest%% *}"
fi
