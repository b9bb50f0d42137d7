# title: measure the space for copies
# Prints the free kibibytes where the record is, or would be.
# include engine/drift/record-directory.sh
place=$d/undo
until [ -d "$place/" ]; do place=${place%/*}; done
[ -w "$place/" ] || { echo 0; exit 0; }
df -Pk -- "$place/" | awk 'NR == 2 { print $4 }'
