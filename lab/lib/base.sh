# shellcheck shell=bash
# The base: the file system that all hosts start from. Built once, kept, and shared by all labs, which only read it. Each
# release and each recipe has its own base, so that labs of different checkouts do not rebuild each other's.

# shellcheck source=image-base.sh
source "$(dirname "${BASH_SOURCE[0]}")/image-base.sh"
# shellcheck source=package-sources.sh
source "$(dirname "${BASH_SOURCE[0]}")/package-sources.sh"

base_dir='' base_name=''
# Another checkout, or the next test, is likely to need a base that was used as recently as this.
readonly days_to_keep_a_base=7

has_hosts() {
  compgen -G "$lab_dir/hosts/*" >/dev/null
}

# Hosts hold their user's work, so only `reset` and `down` remove them.
choose_release() { # RELEASE, or nothing for the wanted image, or else for what the lab has
  load_release
  echo "$release" | write_file "$lab_dir/release" 600
  load_image
  local option
  if [[ -n $wanted_image && $wanted_image != "$image" ]]; then
    option="--image $wanted_image"
  elif [[ -n $1 && $1 != "$release" ]]; then
    option="--release $1"
  else
    return 0
  fi
  ! has_hosts || fail $exit_usage "this lab's hosts run $(system_name). To replace them all: $lab_command reset $option" \
    "To keep them, make another lab: plumb lab --name NAME up $option"
  if [[ -n $wanted_image ]]; then
    use_image "$wanted_image"
  else
    use_release "$1"
    image=''
    echo "$release" | write_file "$lab_dir/release" 600
    rm -f "$lab_dir/image"
  fi
}

system_name() {
  if [[ -n $image ]]; then echo "the image $image"; else echo "Debian $release"; fi
}

make_base() {
  local name used=$lab_dir/base-in-use previous
  previous=$(cat "$used" 2>/dev/null) || true
  if [[ -n $image ]]; then name_image_base "$previous"; else base_name=$release-$(recipe_digest); fi
  name=$base_name
  if has_hosts && [[ $previous != "$name" ]]; then
    if [[ -n $previous && -d $(directory_of_base "$previous") ]]; then
      say "the recipe of the base has changed; the hosts keep their base until: $lab_command reset"
      base_dir=$(directory_of_base "$previous")
      return 0
    fi
    say "the base of the hosts is gone: re-creating the hosts"
    remove_hosts
    mkdir "$lab_dir/hosts"
  fi

  base_dir=$(directory_of_base "$name")
  lock_bases
  printf '%s\n' "$name" | write_file "$used" 600
  if [[ -z $image ]]; then
    [[ -d $base_dir ]] || build_base
  else
    [[ -d $base_dir ]] || build_image_base
    # Only now, so that the lab does not remember an unfit one.
    echo "$image" | write_file "$lab_dir/image" 600
  fi
  touch "$base_dir"
  remove_unused_bases
  unlock_bases
}

# Held on descriptor 7: one build of a release at a time, and no removal beside it.
lock_bases() {
  mkdir -p "$base_store"
  exec 7>>"$base_store/$release.lock"
  if ! flock --nonblock 7; then
    say "another lab is building its base; waiting for it"
    flock --timeout 1800 7 || fail $exit_busy "it is still building after half an hour; giving up"
  fi
}

unlock_bases() {
  exec 7<&-
}

build_base() {
  local log=$base_store/$release.log
  say "building the base (Debian $release): one or two minutes, the first time only"
  rm -rf "$base_store/$release"-*.new
  mkdir "$base_dir.new"
  # When this script dies, unshare dies with it, and with unshare all that runs and is mounted inside.
  setpriv --pdeathsig KILL \
    unshare --mount --propagation private --pid --fork --kill-child --mount-proc \
    "$here/make-base" "$base_dir.new/root" "$cache_dir/debootstrap-$codename" "$codename" 9>&- 7>&- </dev/null >"$log" 2>&1 || {
    tail -n 15 "$log" >&2
    fail $exit_failed "building the base failed; all of its output is in $log"
  }
  # Only a whole base ever has this name.
  mv "$base_dir.new" "$base_dir"
}

remove_unused_bases() {
  local dir used
  used=" $({ cat "$lab_root/base-in-use" "$lab_root"/labs/*/base-in-use 2>/dev/null || true; } | tr '\n' ' ')"
  for dir in "$base_store/$release"-* "$lab_root"/base/*; do
    [[ -d $dir && $used != *" ${dir##*/} "* ]] || continue
    [[ -n $(find "$dir" -maxdepth 0 -mtime -$days_to_keep_a_base) ]] || rm -rf "$dir"
  done
}

recipe_digest() {
  {
    (cd "$here" && find make-base base-files -type f -exec sha256sum {} + | sort)
    find /usr/local/share/ca-certificates -name '*.crt' -exec sha256sum {} + 2>/dev/null | sort
  } | sha256sum | cut -c1-16
}
