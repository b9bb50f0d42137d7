# title: git status

# include host/files/exists.sh
# include git-state-credentials.sh
git=$1 dest=$2 url=$3 version=$4 remote=$5 clone=$6 update=$7
command -v "$git" >/dev/null || { echo no-git; exit 0; }
note=$dest/.git/NOTE
[ ! -f "$dest/.git" ] || note=$("$git" -C "$dest" rev-parse --absolute-git-dir)/NOTE || exit 2
if [ -d "$dest/.git" ] && entries=$(ls -A -- "$dest/.git") && { [ -z "$entries" ] || [ -e "$note" ]; } &&
  ! "$git" --git-dir="$dest/.git" rev-parse --git-dir >/dev/null 2>&1; then
  # git init was interrupted.
  echo commit
elif exists "$dest/.git"; then
  "$git" -C "$dest" rev-parse --git-dir >/dev/null || exit 2
  commit=$("$git" -C "$dest" rev-parse -q --verify HEAD)
  begun= own=
  if [ -e "$note" ]; then begun=yes && own=$(cat -- "$note") || exit 2; fi
  if [ "$begun" ]; then echo commit; else echo "commit $commit"; fi
  echo "url $("$git" -C "$dest" config --get "remote.$remote.url")"
  # As in Ansible, a checkout without a wanted version stays on its branch.
  if [ "$version" = HEAD ] && [ "$commit" ] && branch=$("$git" -C "$dest" symbolic-ref -q --short HEAD); then
    echo "on $branch"
    version=$branch
  fi
  if [ "$commit" ]; then
    changed_files=$("$git" -C "$dest" status --porcelain --untracked-files=no) || exit 2
    # Only the step can distinguish the files that it wrote from the work of others.
    [ -z "$changed_files" ] || [ "$own" ] || echo modified
    # shellcheck disable=SC2086 # split on purpose
    unpublished=$("$git" -C "$dest" rev-list -n 1 HEAD --not --remotes --tags --glob=refs/plumb/ $own) || exit 2
    [ -z "$unpublished" ] || echo unpublished
  fi
  [ "$update" = true ] || [ -z "$commit" ] || [ "$begun" ] || exit 0
elif exists "$dest"; then
  entries=$(ls -A -- "$dest") || exit 2
  [ -d "$dest" ] && [ -z "$entries" ] || { echo occupied; exit 0; }
  [ "$clone" = true ] || exit 0
else
  [ "$clone" = true ] || exit 0
fi
run ls-remote --symref -- "$url" HEAD "refs/heads/$version" "refs/tags/$version" "refs/tags/$version^{}" "$version" "$version^{}" "refs/heads/${version#"$remote"/}" || exit 2
