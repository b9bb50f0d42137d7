# title: git status

# include host/files/exists.sh
# include git-state-credentials.sh
git=$1 d=$2 url=$3 v=$4 remote=$5 clone=$6 update=$7
command -v "$git" >/dev/null || { echo no-git; exit 0; }
note=$d/.git/NOTE
[ ! -f "$d/.git" ] || note=$("$git" -C "$d" rev-parse --absolute-git-dir)/NOTE || exit 2
if [ -d "$d/.git" ] && m=$(ls -A -- "$d/.git") && { [ -z "$m" ] || [ -e "$note" ]; } &&
  ! "$git" --git-dir="$d/.git" rev-parse --git-dir >/dev/null 2>&1; then
  # git init was interrupted.
  echo commit
elif exists "$d/.git"; then
  "$git" -C "$d" rev-parse --git-dir >/dev/null || exit 2
  c=$("$git" -C "$d" rev-parse -q --verify HEAD)
  begun= own=
  if [ -e "$note" ]; then begun=yes && own=$(cat -- "$note") || exit 2; fi
  if [ "$begun" ]; then echo commit; else echo "commit $c"; fi
  echo "url $("$git" -C "$d" config --get "remote.$remote.url")"
  # As in Ansible, a checkout without a wanted version stays on its branch.
  if [ "$v" = HEAD ] && [ "$c" ] && b=$("$git" -C "$d" symbolic-ref -q --short HEAD); then
    echo "on $b"
    v=$b
  fi
  if [ "$c" ]; then
    m=$("$git" -C "$d" status --porcelain --untracked-files=no) || exit 2
    # Only the step can distinguish the files that it wrote from the work of others.
    [ -z "$m" ] || [ "$own" ] || echo modified
    m=$("$git" -C "$d" rev-list -n 1 HEAD --not --remotes --tags --glob=refs/plumb/ $own) || exit 2
    [ -z "$m" ] || echo unpublished
  fi
  [ "$update" = true ] || [ -z "$c" ] || [ "$begun" ] || exit 0
elif exists "$d"; then
  m=$(ls -A -- "$d") || exit 2
  [ -d "$d" ] && [ -z "$m" ] || { echo occupied; exit 0; }
  [ "$clone" = true ] || exit 0
else
  [ "$clone" = true ] || exit 0
fi
run ls-remote --symref -- "$url" HEAD "refs/heads/$v" "refs/tags/$v" "refs/tags/$v^{}" "$v" "$v^{}" "refs/heads/${v#"$remote"/}" || exit 2
