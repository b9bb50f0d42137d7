# title: copy what is in

# include remote/enter.sh
# include remote/copy-tree.sh
enter "$1"
copy=$(mktemp -d "./$entry_name.saved-$(date +%Y%m%dT%H%M%S)-XXXXXX") || exit 1
copy_path=${work_dir%/}/${copy#./}
cd -P -- "$copy" && here && [ "$work_dir" = "$copy_path" ] || swapped "$copy_path"
copy_tree -a "$1" "./$entry_name"
