# title: setcap
# Arguments: the first word of setcap, path.

# include remote/enter.sh
enter "$2" yes
mine || no "other users can write to $work_dir, so they could exchange the program that gets the capability"
exec setcap "$1" "./$entry_name"
