# title: git status, compared with the former commit
# Prints the present commit, its branch, and some of the local files that COMMIT would overwrite.
# include git-undo-arguments.sh
[ -e .git ] || no "$dest is no checkout"
git_dir=$("$git" rev-parse --absolute-git-dir) || exit
[ ! -s "$git_dir/NOTE" ] || no "the checkout in $dest has not finished; apply the former version"
"$git" cat-file -e "$commit^{commit}" || no "$dest no longer has the commit $commit"
"$git" rev-parse --verify HEAD || exit
branch=$("$git" symbolic-ref -q HEAD)
printf '%s\n' "${branch#refs/heads/}"
differing() { "$git" diff-tree -r -z --name-only --no-renames "$@" HEAD "$commit" | tr '\0' '\n'; }
{
  differing
  {
    "$git" status --porcelain -z --no-renames --untracked-files=no | tr '\0' '\n' | cut -c 4-
    differing --diff-filter=A | while IFS= read -r file; do [ ! -f "./$file" ] || printf '%s\n' "$file"; done
  } | sort -u
} | sort | uniq -d | grep -vxF -e "$(printf '%s\n' / "$@")" | head -n 10
