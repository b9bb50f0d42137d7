# title: git checkout of the former commit
# include git-undo-arguments.sh
# git leaves a file alone whose entry in the index is that of the commit.
[ $# = 0 ] || "$git" --literal-pathspecs reset -q "$commit" -- "$@" || exit
set -- --detach
# A branch that has moved elsewhere has somebody's commits.
if [ "$branch" ]; then
  case $("$git" rev-parse -q --verify "refs/heads/$branch") in '' | "$commit" | "$("$git" rev-parse HEAD)") set -- -B "$branch" ;; esac
fi
"$git" checkout -q --no-overwrite-ignore "$@" "$commit" -- && "$git" update-ref refs/plumb/checkout HEAD || exit
if [ "$recursive" = true ] && [ -e .gitmodules ]; then
  "$git" submodule -q sync --recursive && "$git" submodule -q update --init --recursive --no-fetch
fi
