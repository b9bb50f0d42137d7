# unlock DIRECTORY   removes the locks and partial downloads that a killed git left in a repository
# take_back COMMIT   in the work tree of the working directory and in those of its submodules
#
# A file is plumb's if the checkout had to write it, and it has the commit's content or its beginning.
# git quotes names with control characters; such files stay, and the checkout then reports them.

unlock() {
  for process in /proc/[0-9]*; do
    { [ "$process/cwd" -ef . ] && read -r program <"$process/comm"; } 2>/dev/null || continue
    [ "$program" = git ] || continue
    # A git that got a signal removes its partial clone before it ends.
    for _ in 1 2 3 4 5 6 7 8 9 10; do
      [ "$process/cwd" -ef . ] || continue 2
      sleep 1
    done
    no "git still runs in $dest, as process ${process#/proc/}; run plumb again when it has ended"
  done
  find "$1" -type f '(' -name '*.lock' -o -path '*/objects/*/tmp_*' ')' -exec rm -f -- {} +
}
names() { "$git" -c core.quotePath=false "$@" --name-only --no-renames --ignore-submodules; }
compare() { "$git" read-tree "$1" && { "$git" update-index -q --refresh || :; }; }
remove_written() {
  names diff-tree -r --diff-filter=AMT "$1" "$2" >"$_tmp/due" && compare "$2" || return
  names diff-files >"$_tmp/other" && names diff-files --diff-filter=M >"$_tmp/changed" || return
  compare "$1" || return
  { names diff-files && names diff-tree -r --diff-filter=A "$1" "$2"; } >"$_tmp/touched" || return
  # Without a pattern, some versions of grep select every line.
  for list in other changed touched; do echo / >>"$_tmp/$list"; done
  grep -xFf "$_tmp/touched" "$_tmp/due" >"$_tmp/written"
  {
    grep -vxFf "$_tmp/other" "$_tmp/written"
    grep -xFf "$_tmp/changed" "$_tmp/written" | while IFS= read -r file; do
      [ -f "./$file" ] && [ ! -L "./$file" ] || continue
      if "$git" cat-file --filters "$2:$file" | head -c "$(wc -c <"./$file")" | cmp -s - "./$file"; then printf '%s\n' "$file"; fi
    done
  } | tr '\n' '\0' | xargs -0 rm -f -- || return
  # Without --force it only writes files that are missing.
  "$git" checkout-index -a -q -u || :
}
take_back() (
  git_dir=$("$git" rev-parse --absolute-git-dir) || exit
  "$git" cat-file -e "$1^{commit}" 2>/dev/null || exit 0
  if [ "$2" ] || ! old=$("$git" rev-parse -q --verify 'HEAD^{commit}'); then old=$("$git" mktree </dev/null) || exit; fi
  remove_written "$old" "$1" || exit
  "$git" config --blob "$1:.gitmodules" --get-regexp '^submodule[.].*[.]path$' 2>/dev/null | while read -r key path; do
    key=${key#submodule.}
    module_dir=$git_dir/modules/${key%.path}
    case /$key/$path/ in *../* | */..*) continue ;; esac
    [ -d "$module_dir" ] && commit=$("$git" rev-parse -q --verify "$1:$path") || continue
    # A submodule without an index was never checked out: it is cloned again.
    [ -e "$module_dir/index" ] || true >"$module_dir/NOTE"
    first=
    [ ! -e "$module_dir/NOTE" ] || first=yes
    (
      visit "$(pwd -P)/$path" :
      if [ -f .git ] && "$git" rev-parse --git-dir >/dev/null 2>&1; then take_back "$commit" "$first" || exit; fi
      [ "$first" ] || exit 0
      # git clones only into an empty directory, and the removed files leave their directories.
      find . -depth -type d ! -name . -exec rmdir -- {} + 2>/dev/null
      rm -f .git && rm -rf -- "$module_dir"
    ) </dev/null || exit
  done
)
