# title: git checkout
# The reference below refs/plumb marks what plumb checked out: commits after it are somebody's
# work.

# include remote/enter.sh
# include git-state-credentials.sh
# include remote/cleanup.sh
# include git-recovery-functions.sh
git=$1 d=$2 url=$3 remote=$4 branch=$5 commit=$6 depth=$7 single=$8
shift 8
recursive=$1 refspec=$2 version=$3 force=$4
visit "$d" :
new= resumed=
[ -e .git ] || mkdir .git || exit
g=.git
[ -d .git ] || g=$("$git" rev-parse --absolute-git-dir) || exit
note=$g/NOTE
if [ -e "$note" ]; then resumed=yes && unlock "$g" || exit; else true >"$note" || exit; fi
if ! "$git" --git-dir="$g" rev-parse -q --verify HEAD >/dev/null 2>&1; then
  new=yes && "$git" init -q . || exit
fi
if [ -s "$note" ]; then
  temporary && take_back "$(cat "$note")" || exit
  x=$("$git" status --porcelain --untracked-files=no --ignore-submodules) || exit
  [ -z "$x" ] || [ "$force" ] || no "$d has changed files, which an update would discard; save them, or discard them with force: true"
fi
# A checkout that was complete before stays so.
unchanged() { x=$?; [ "$new$resumed" ] || rm -f "$note"; exit $x; }
"$git" config "remote.$remote.url" "$url" || exit
"$git" config "remote.$remote.fetch" "+refs/heads/*:refs/remotes/$remote/*" || exit
set -- ${depth:+--depth "$depth"}
if [ "$branch" ] && [ "$depth$single" != false ]; then
  run fetch -q "$@" "$remote" "+refs/heads/$branch:refs/remotes/$remote/$branch" || unchanged
elif [ "$depth" ]; then
  run fetch -q "$@" "$remote" "$version" || run fetch -q --tags --force "$remote" || unchanged
else
  run fetch -q --tags --force "$remote" || unchanged
fi
[ -z "$refspec" ] || run fetch -q "$@" "$remote" "$refspec" || unchanged
# As after a clone: a short name of the default branch, if it was fetched.
[ -z "$new" ] || run remote set-head "$remote" --auto >/dev/null 2>&1
if [ "$branch" ]; then
  set -- -B "$branch" "$remote/$branch"
else
  "$git" cat-file -e "$commit^{commit}" 2>/dev/null || run fetch -q "$remote" "$commit" || unchanged
  set -- --detach "$commit"
fi
for x; do :; done
x=$("$git" rev-parse --verify "$x^{commit}") || unchanged
echo "$x" >"$note" || exit
sync -- "$note" 2>/dev/null
x=$("$git" checkout -q "${force:---no-overwrite-ignore}" "$@" -- 2>&1) || {
  printf '%s\n' "$x" >&2
  [ "$force" ] || echo 'plumb: if local files are in the way, move them, or overwrite them with force: true' >&2
  # git refuses before it writes anything.
  case $x in *Aborting*) true >"$note" && { false || unchanged; } ;; esac
  exit 1
}
if [ "$recursive" = true ] && [ -e .gitmodules ]; then
  "$git" submodule -q sync --recursive && run submodule -q update --init --recursive $force || exit
fi
"$git" update-ref refs/plumb/checkout HEAD && rm -f "$note"
