# Reads DIRECTORY COMMIT BRANCH GIT RECURSIVE UMASK [FOREIGN [FILE...]], enters the directory, and leaves the files in "$@".
# shellcheck disable=SC2034 # not each script needs each
# include remote/enter.sh
dest=$1 commit=$2 branch=$3 git=$4 recursive=$5
[ -z "$6" ] || umask "$6"
# The task has trusted another user's checkout, perhaps through its environment, which an undo lacks. Submodules need that too.
if [ "$7" ]; then
  count=${GIT_CONFIG_COUNT:-0}
  export "GIT_CONFIG_KEY_$count=safe.directory" "GIT_CONFIG_VALUE_$count=*" GIT_CONFIG_COUNT=$((count + 1))
fi
shift $(($# < 7 ? $# : 7))
visit "$dest"
