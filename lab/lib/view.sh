# shellcheck shell=bash
# shellcheck disable=SC2154 # lab/lab sources the other files first
# A view of the control machine for one stage of a test on twins. Whatever the project's programs write in it vanishes, and
# its network has only the twins. It guards against accidents, and is no sandbox: root can leave it.

readonly view_work=/dev/shm view_root=/dev/shm/root

# Runs in new mount and network namespaces. Without a COMMIT, it shows the working tree.
view() { # PARENT-PROCESS COMMIT RESULT... -- COMMAND...
  local parent=$1 commit=$2 results=() status=0 file top
  shift 2
  while [[ $1 != -- ]]; do
    results+=("$1")
    shift
  done
  shift
  [[ ! /proc/self/ns/mnt -ef /proc/$parent/ns/mnt && ! /proc/self/ns/net -ef /proc/$parent/ns/net ]] ||
    fail "$exit_usage" "only 'plumb test --base' can use this command"
  ip link set dev lo up
  ! bridge_exists || connect_view "$parent"
  mount_view
  top=$(own_git rev-parse --show-toplevel)
  if [[ -n $commit ]]; then
    # Ignored files stay, such as the roles of Galaxy.
    in_view git -c safe.directory='*' -c core.hooksPath=/dev/null -C "$top" checkout --quiet --force --detach "$commit"
    in_view git -c safe.directory='*' -C "$top" clean --quiet --force -d
    # The change may be the one that introduces plumb.
    [[ -e $view_root$PWD/plumb.yml || ! -f plumb.yml ]] || in_view cp /dev/stdin plumb.yml <"$PWD/plumb.yml"
  fi
  # What the base has generated, such as passwords, is there for the change too.
  [[ ! -e $shared/generated.tar ]] || in_view tar -C "$top" -xf /dev/plumb-twins/generated.tar --skip-old-files
  for file in "${results[@]}"; do
    [[ ! -f $file ]] || rm -f "$view_root$(readlink -f "$file")"
  done
  touch "$view_work/began"
  in_view "$@" || status=$?
  if [[ -n $commit ]]; then
    (cd "$view_root$top" && find . \( -name .git -o -name .plumb \) -prune -o -type f -newer "$view_work/began" -print0 |
      tar --null -T - -cf "$view_work/new.tar")
    if [[ -e $shared/generated.tar ]]; then tar -Af "$shared/generated.tar" "$view_work/new.tar"; else cp "$view_work/new.tar" "$shared/generated.tar"; fi
  fi
  for file in "${results[@]}"; do
    file=$(readlink -f "$file")
    [[ ! -f $view_root$file || $file == /dev/* ]] || cp "$view_root$file" "$view_work/result"
    [[ ! -e $view_work/result ]] || { cat "$view_work/result" >"$file" && rm "$view_work/result"; }
  done
  return "$status"
}

# There is no route. The hardware address is always the same, because the twins remember it.
connect_view() { # PARENT-PROCESS
  local cable=vt$number-$$
  ip link add name twins address 02:00:00:00:00:02 type veth peer name "$cable" netns "$1"
  nsenter --net="/proc/$1/ns/net" ip link set dev "$cable" master "$bridge" up
  ip address add "$subnet.2/24" dev twins
  ip link set dev twins up
}

# No socket connects through an overlay, so docker and ssh-agent are out of reach too.
mount_view() {
  local mounts point type count=0 device
  mounts=$(findmnt --raw --noheadings --output TARGET,FSTYPE | LC_ALL=C sort -u -k1,1)
  mount -n -t tmpfs -o mode=700 plumb-view "$view_work"
  mkdir "$view_root"
  while read -r point type; do
    point=$(printf %b "$point")
    case $point/ in /proc/* | /sys/* | /dev/* | /run/?*) continue ;; esac
    # Others can hang, and are left out unless the project is on one.
    [[ $PWD/ == "${point%/}"/* || ! $type =~ ^(autofs|nfs.*|cifs|smb.*|ceph|9p|fuse.*|nsfs|overlay|squashfs)$ ]] || continue
    count=$((count + 1))
    overlay_in_view "$point" "$count" 2>"$view_work/error" || [[ $PWD/ != "${point%/}"/* ]] ||
      fail "$exit_failed" "the test needs an overlay over $point, which failed: $(<"$view_work/error")"
  done <<<"$mounts"
  mount -n -t tmpfs -o mode=755 plumb-view "$view_root/dev"
  for device in null zero random urandom tty; do
    touch "$view_root/dev/$device"
    mount -n --bind "/dev/$device" "$view_root/dev/$device"
  done
  # With a copy of a link, uutils' cp changes the mode of what it leads to.
  ln -s /proc/self/fd "$view_root/dev/fd"
  ln -s fd/0 "$view_root/dev/stdin"
  ln -s fd/1 "$view_root/dev/stdout"
  ln -s fd/2 "$view_root/dev/stderr"
  mkdir -m 1777 "$view_root/dev/shm"
  mkdir "$view_root/dev/plumb-twins"
  mount -n --bind "$shared" "$view_root/dev/plumb-twins"
}

overlay_in_view() { # MOUNT-POINT NUMBER
  if [[ ! -d $1 ]]; then
    cp -p "$1" "$view_root$1"
    return
  fi
  # The lower directory is the working directory, because options cannot have every name.
  (cd "$1" && mkdir "$view_work"/{upper,work}"$2" && chmod --reference=. "$view_work/upper$2" && chown --reference=. "$view_work/upper$2" &&
    mount -n -t overlay -o "lowerdir=.,upperdir=$view_work/upper$2,workdir=$view_work/work$2" plumb-view "$view_root$1")
}

# All processes of the command end with it.
in_view() { # COMMAND...
  # shellcheck disable=SC2016 # for the inner shell
  unshare --mount --pid --ipc --uts --fork --kill-child sh -c \
    'mount -n -t proc -o ro proc "$0/proc" && exec chroot "$0" env -C "$@"' "$view_root" "$PWD" "$@"
}
