# title: git fetch
# Takes the arguments of git-checkout.sh, for a repository without files. Without force, git
# refuses to move a branch away from commits that only this repository has.

# include remote/enter.sh
# include git-state-credentials.sh
git=$1 dest=$2 url=$3 remote=$4 branch=$5 depth=$7
shift 8
refspec=$2 force=$4
[ -z "$PLUMB_UMASK" ] || umask "$PLUMB_UMASK"
visit "$dest" :
"$git" init -q --bare . && "$git" --git-dir=. config "remote.$remote.url" "$url" || exit
run --git-dir=. fetch ${depth:+--depth "$depth"} ${force:+"$force"} "$remote" 'refs/heads/*:refs/heads/*' '+refs/tags/*:refs/tags/*' ${refspec:+"$refspec"} || exit
[ -z "$branch" ] || "$git" --git-dir=. symbolic-ref HEAD "refs/heads/$branch"
