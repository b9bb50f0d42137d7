# title: create SSH key of

su -s /bin/sh "$1" -c '
umask 077
cd && mkdir -p -- "$(dirname -- "$KEY")" || exit
new=$KEY.plumb-new
# An interrupted run may have moved only the first file.
if [ -e "$KEY" ]; then [ ! -e "$KEY.pub" ] && exec mv -- "$new.pub" "$KEY.pub"; exit; fi
rm -f -- "$new" "$new.pub"
set -- -q -t "$TYPE" -f "$new"
[ -z "$BITS" ] || set -- "$@" -b "$BITS"
[ -z "$COMMENT" ] || set -- "$@" -C "$COMMENT"
# Without a terminal, ssh-keygen reads the passphrase from its input; an argument would show it to other users.
if [ "$PASSPHRASE" ]; then unset DISPLAY WAYLAND_DISPLAY SSH_ASKPASS_REQUIRE; else set -- "$@" -N ""; fi
printf "%s\n%s\n" "$PASSPHRASE" "$PASSPHRASE" | ssh-keygen "$@" && mv -- "$new" "$KEY" && mv -- "$new.pub" "$KEY.pub"'
