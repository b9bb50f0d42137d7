# title: find the files that name a leftover
# usage: BEGINNINGS PATH...
# Prints FILE:WORD for each word in the small files at the paths that has one of the beginnings.
# They come one on a line, each after a colon. What this user cannot read names nothing.
beginnings=$1
shift
find "$@" -maxdepth "$DEPTH" -type f -size -256 -exec grep -sHoE '/[^][:space:][:cntrl:]"'"'"'`;:,=()<>}{|&*$[]+' -- {} + 2>/dev/null | grep -aF -e "$beginnings"
exit 0
