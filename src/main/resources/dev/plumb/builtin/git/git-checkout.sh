# title: git checkout
# The reference below refs/plumb marks what plumb checked out: commits after it are somebody's
# work.

# include remote/enter.sh
# include git-state-credentials.sh
# include remote/cleanup.sh
# include git-recovery-functions.sh
git=$1 dest=$2 url=$3 remote=$4 branch=$5 commit=$6 depth=$7 single=$8
shift 8
recursive=$1 refspec=$2 version=$3 force=$4
[ -z "$PLUMB_UMASK" ] || umask "$PLUMB_UMASK"
visit "$dest" :
new= resumed=
[ -e .git ] || mkdir .git || exit
git_dir=.git
[ -d .git ] || git_dir=$("$git" rev-parse --absolute-git-dir) || exit
note=$git_dir/NOTE
if [ -e "$note" ]; then resumed=yes && unlock "$git_dir" || exit; else true >"$note" || exit; fi
if ! "$git" --git-dir="$git_dir" rev-parse -q --verify HEAD >/dev/null 2>&1; then
  new=yes && "$git" init -q . || exit
  if [ "$PLUMB_REFERENCE" ]; then
    objects=$("$git" -C "$PLUMB_REFERENCE" rev-parse --absolute-git-dir) &&
      printf '%s/objects\n' "$objects" >"$git_dir/objects/info/alternates" || exit
  fi
fi
if [ -s "$note" ]; then
  temporary && take_back "$(cat "$note")" || exit
  changed_files=$("$git" status --porcelain --untracked-files=no --ignore-submodules) || exit
  [ -z "$changed_files" ] || [ "$force" ] || no "$dest has changed files, which an update would discard; save them, or discard them with force: true"
fi
# A checkout that was complete before stays so.
unchanged() { status=$?; [ "$new$resumed" ] || rm -f "$note"; exit $status; }
"$git" config "remote.$remote.url" "$url" || exit
"$git" config "remote.$remote.fetch" "+refs/heads/*:refs/remotes/$remote/*" || exit
# The fetch may move it, and a shallow one then hides that the local branch was published.
known=$("$git" rev-parse -q --verify "refs/remotes/$remote/$branch")
set -- ${depth:+--depth "$depth"}
if [ "$branch" ] && [ "$depth$single" != false ]; then
  run fetch -q "$@" "$remote" "+refs/heads/$branch:refs/remotes/$remote/$branch" || unchanged
elif [ "$depth" ]; then
  # Only a refspec with a destination stores the tag.
  run fetch -q "$@" "$remote" "+refs/tags/$version:refs/tags/$version" 2>/dev/null ||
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
for target; do :; done
target=$("$git" rev-parse --verify "$target^{commit}") || unchanged
# Resetting a branch that is not checked out would lose its commits, which the probe does not see.
if [ "$branch" ] && [ -z "$force" ] && [ "$("$git" symbolic-ref -q HEAD)" != "refs/heads/$branch" ] &&
  [ "$("$git" rev-list -n 1 "refs/heads/$branch" --not --remotes --tags --glob=refs/plumb/ ${known:+"$known"} -- 2>/dev/null)" ]; then
  echo "plumb: the branch $branch has commits that the remote lacks; save them, or discard them with force: true" >&2
  false || unchanged
fi
if [ "$PLUMB_SIGNERS" ]; then
  if [ "$("$git" cat-file -t "refs/tags/$version" 2>/dev/null)" = tag ]; then
    signature=$("$git" verify-tag --raw "refs/tags/$version" 2>&1)
  else
    signature=$("$git" verify-commit --raw "$target" 2>&1)
  fi && {
    # The last word is the fingerprint of the primary key.
    [ "$PLUMB_SIGNERS" = any ] || printf '%s\n' "$signature" | sed -n 's/^\[GNUPG:\] VALIDSIG .* //p' | grep -qixF -e "$PLUMB_SIGNERS"
  } || {
    printf '%s\nplumb: %s has no valid signature of an accepted key\n' "$signature" "$version" >&2
    false || unchanged
  }
fi
echo "$target" >"$note" || exit
sync -- "$note" 2>/dev/null
output=$("$git" checkout -q "${force:---no-overwrite-ignore}" "$@" -- 2>&1) || {
  printf '%s\n' "$output" >&2
  [ "$force" ] || echo 'plumb: if local files are in the way, move them, or overwrite them with force: true' >&2
  # git refuses before it writes anything.
  case $output in *Aborting*) true >"$note" && { false || unchanged; } ;; esac
  exit 1
}
if [ "$recursive" = true ] && [ -e .gitmodules ]; then
  # shellcheck disable=SC2086 # split on purpose
  "$git" submodule -q sync --recursive && run submodule -q update --init --recursive ${PLUMB_TRACK:+--remote} $force || exit
fi
"$git" update-ref refs/plumb/checkout HEAD && rm -f "$note" || exit
[ -z "$PLUMB_GIT_DIR" ] || [ "$PLUMB_GIT_DIR" -ef "$git_dir" ] ||
  { mkdir -p -- "${PLUMB_GIT_DIR%/*}/" && "$git" init -q "--separate-git-dir=$PLUMB_GIT_DIR" .; }
