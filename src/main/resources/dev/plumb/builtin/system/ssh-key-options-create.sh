# title: create SSH key of

su -s /bin/sh "$1" -c '
umask 077
cd && mkdir -p -- "$(dirname -- "$KEY")" || exit
new=$KEY.plumb-new
# An interrupted run may have moved only the first file.
if [ -e "$KEY" ]; then [ ! -e "$KEY.pub" ] && exec mv -- "$new.pub" "$KEY.pub"; exit; fi
rm -f -- "$new" "$new.pub"
set -- -q -t "$TYPE" -N "" -f "$new"
[ -z "$BITS" ] || set -- "$@" -b "$BITS"
[ -z "$COMMENT" ] || set -- "$@" -C "$COMMENT"
ssh-keygen "$@" </dev/null && mv -- "$new" "$KEY" && mv -- "$new.pub" "$KEY.pub"'
