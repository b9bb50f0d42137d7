# Mounts an overlay in memory over each local file system, and runs the script "$1" in them.
# No file system of the host is mounted there in any other way, so no path leads to one.
[ $$ = 1 ] || { echo 'unshare made no namespace' >&2; exit 1; }
mounts=$(LC_ALL=C sort -k2,2 /proc/self/mounts) || exit
work=/dev/shm root=/dev/shm/root count=0 previous=
# Without -n, mount writes to the host's /run.
mount -n -t tmpfs -o size=128m,nr_inodes=100k,mode=700 plumb-view "$work" && mkdir "$root" || exit

# The lower directory is the working directory, because options cannot have every name.
overlay() {
  count=$((count + 1))
  [ "$count" -le 100 ] && cd -- "$1" && found=$(stat -c %a,%u:%g .) &&
    mkdir -m "${found%,*}" "$work/upper$count" "$work/work$count" &&
    { [ "${found#*,}" = 0:0 ] || chown "${found#*,}" "$work/upper$count"; } &&
    mount -n -t overlay -o "lowerdir=.,upperdir=$work/upper$count,workdir=$work/work$count" plumb-view "$root$1"
}

overlay / || exit
# /run gets an overlay like the others. Its files stay readable, but no socket connects through an overlay.
printf '%s\n' "$mounts" | while read -r _ point type _; do
  [ "$point" != "$previous" ] || continue
  previous=$point
  case $point in
    / | /proc | /proc/* | /sys | /sys/* | /dev | /dev/* | /run/* | /var/lib/docker/* | /var/lib/containers/* | /var/lib/kubelet/*) continue ;;
    *\\*) point=$(printf '%s\n' "$point" | sed 's/\\040/ /g') ;;
  esac
  case $type in
    # These can hang, or mount something on the host.
    autofs | nfs* | cifs | smb* | ceph | 9p | fuse* | rpc_pipefs) false ;;
    *) if [ -d "$point" ]; then overlay "$point"; else [ -f "$point" ] && [ ! -L "$root$point" ] && cp -p -- "$point" "$root$point"; fi ;;
  esac 2>/dev/null || printf 'omitted %s\n' "$point"
done

mount -n -t proc -o ro proc "$root/proc" &&
  mount -n -t tmpfs -o size=96m,mode=755 plumb-view "$root/dev" && cd "$root/dev" || exit
mount -n -t sysfs -o ro sysfs "$root/sys" 2>/dev/null || echo 'omitted /sys'
# An unprivileged container cannot create devices.
cp -aL /dev/null /dev/zero /dev/random /dev/urandom . 2>/dev/null || for device in null zero random urandom; do
  true >"$device" && mount -n --bind "/dev/$device" "$device" || exit
done
# With a copy of a link, uutils' cp changes the mode of what it leads to, such as the host's /dev/null.
ln -s /proc/self/fd fd && ln -s fd/0 stdin && ln -s fd/1 stdout && ln -s fd/2 stderr || exit
mkdir -m 1777 shm && mkdir -m 700 plumb && cat >plumb/entries || exit
exec chroot "$root" /bin/sh -c "$1"
