# title: check the owner of the record
# include trust.sh
[ ! -e "$d/managed.outdated" ] || trust "$d/managed.outdated"
# A host on which plumb has recorded nothing can still have additions to prune.
if [ -e "$d/managed" ] || [ -h "$d/managed" ]; then trust "$d/managed"; elif [ -e "$d" ]; then trust; fi
