# title: git checkout of the former commit
# include git-undo-arguments.sh
# git leaves a file alone whose entry in the index is that of the commit.
[ $# = 0 ] || "$git" --literal-pathspecs reset -q "$commit" -- "$@" || exit
# A branch that has moved elsewhere has somebody's commits.
case $("$git" rev-parse -q --verify "refs/heads/$branch") in '' | "$commit" | "$("$git" rev-parse HEAD)") ;; *) branch= ;; esac
how=--detach
[ -z "$branch" ] || how=-B
# git refuses one of these files if the commit lacks it, so that waits under another name.
for file; do
  [ ! -f "./$file" ] || "$git" cat-file -e "$commit:$file" 2>/dev/null || mv -T -- "./$file" "./$file.plumb-kept" || exit
done
"$git" checkout -q --no-overwrite-ignore $how ${branch:+"$branch"} "$commit" --
status=$?
for file; do [ ! -f "./$file.plumb-kept" ] || mv -T -- "./$file.plumb-kept" "./$file" || exit; done
[ $status = 0 ] && "$git" update-ref refs/plumb/checkout HEAD || exit
if [ "$recursive" = true ] && [ -e .gitmodules ]; then
  "$git" submodule -q sync --recursive && "$git" submodule -q update --init --recursive --no-fetch
fi
