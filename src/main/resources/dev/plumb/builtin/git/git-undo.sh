# title: git checkout of the former commit
# usage: DIRECTORY COMMIT BRANCH GIT RECURSIVE UMASK
# include remote/enter.sh
dest=$1 commit=$2 branch=$3 git=$4 recursive=$5
[ -z "$6" ] || umask "$6"
visit "$dest"
set -- --detach
# A branch that has moved elsewhere has somebody's commits.
if [ "$branch" ]; then
  case $("$git" rev-parse -q --verify "refs/heads/$branch") in '' | "$commit" | "$("$git" rev-parse HEAD)") set -- -B "$branch" ;; esac
fi
"$git" checkout -q --no-overwrite-ignore "$@" "$commit" -- && "$git" update-ref refs/plumb/checkout HEAD || exit
if [ "$recursive" = true ] && [ -e .gitmodules ]; then
  "$git" submodule -q sync --recursive && "$git" submodule -q update --init --recursive --no-fetch
fi
