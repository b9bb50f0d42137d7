# title: git status
# Prints what git-state-query.sh prints, of a repository without files.

# include host/files/exists.sh
# include git-state-credentials.sh
git=$1 dest=$2 url=$3 remote=$5 clone=$6 update=$7
command -v "$git" >/dev/null || { echo no-git; exit 0; }
if exists "$dest/HEAD"; then
  commit=$("$git" --git-dir="$dest" rev-parse -q --verify HEAD)
  echo "commit $commit"
  echo "url $("$git" --git-dir="$dest" config --get "remote.$remote.url")"
  [ "$update" = true ] || [ -z "$commit" ] || exit 0
  theirs=$(run ls-remote --refs --heads --tags -- "$url") || exit 2
  ours=$("$git" ls-remote --refs --heads --tags -- "$dest") || exit 2
  printf '%s\n' "$theirs" | while IFS= read -r line; do
    case $ours in *"$line"*) ;; *) echo old-references ;; esac
  done
else
  ! exists "$dest" || { entries=$(ls -A -- "$dest") && [ -z "$entries" ]; } || { echo occupied; exit 0; }
  [ "$clone" = true ] || exit 0
fi
run ls-remote --symref -- "$url" HEAD || exit 2
