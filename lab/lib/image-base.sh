# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # common.sh has the lab's variables
# A base that is made from the user's image: a root file system or an OCI image. Such a lab has the release "image".

# An absolute path, or a name for skopeo with its transport. Empty for a lab on a Debian release.
image='' wanted_image=''

use_image() {
  image=$1 release=image codename=image
}

# It has a file of its own, because an earlier plumb that lists the labs knows only Debian's releases.
load_image() {
  image=''
  [[ ! -r $lab_dir/image ]] || use_image "$(<"$lab_dir/image")"
}
load_image

# A name without a tag counts as a path, so a mistyped path never fetches and runs a stranger's image.
want_image() { # what the user has typed
  [[ -n $1 && $1 != *[[:cntrl:]]* ]] || fail "$exit_usage" "--image needs a directory, a tar archive, or the name and tag of an image"
  if [[ -d $1 || -f $1 ]]; then
    wanted_image=$(realpath -- "$1")
    [[ $(realpath -m "$lab_root")/ != "${wanted_image%/}"/* ]] || fail "$exit_usage" "the image $1 contains the lab's own directory, $lab_root"
  elif [[ $1 =~ ^(oci|oci-archive|docker-archive):([^:]+)(.*)$ ]]; then
    local transport=${BASH_REMATCH[1]} path=${BASH_REMATCH[2]} tag=${BASH_REMATCH[3]}
    [[ -e $path ]] || fail "$exit_usage" "there is no file or directory '$path'"
    wanted_image=$transport:$(realpath -- "$path")$tag
  elif [[ $1 =~ ^(docker://|docker-daemon:|containers-storage:) ]]; then
    wanted_image=$1
  elif [[ $1 == [A-Za-z0-9]* && ${1##*/} == *:* ]]; then
    wanted_image=docker://$1
  else
    fail "$exit_usage" "there is no file or directory '$1'. The name of an image in a registry needs its tag, as in NAME:latest."
  fi
}

is_root_file_system() {
  [[ $image == /* && ! -f $image/oci-layout ]]
}

image_for_skopeo() {
  if [[ $image == /* ]]; then echo "oci:$image"; else echo "$image"; fi
}

need_image_tools() {
  # shellcheck disable=SC2034 # need_tools reads it
  local tools=(skopeo umoci)
  need_tools
}

# Sets base_name. Hosts keep their base, so `up` of a running lab reads no image.
name_image_base() { # NAME of the base in use
  if has_hosts && [[ $1 == image-* && -d $base_store/$1 ]]; then
    base_name=$1
    return
  fi
  is_root_file_system || need_image_tools
  image_digest=$(digest_of_image) || fail "$exit_usage" "the image $image cannot be read"
  base_name=image-$({
    echo "$image_digest"
    recipe_digest
    cd "$here" && sha256sum make-image-base image-files/*
  } | sha256sum | cut -c1-16)
}

digest_of_image() {
  if ! is_root_file_system; then
    # The configuration is that for this architecture, and has the digests of all layers.
    skopeo inspect --config --raw "$(image_for_skopeo)"
  elif [[ -d $image ]]; then
    tar -C "$image" --one-file-system --sort=name --numeric-owner --warning=no-file-ignored -cf - .
  else
    cat "$image"
  fi | sha256sum
}

unpack_image() { # DIRECTORY, which gets the subdirectory root
  local dir=$1
  if ! is_root_file_system; then
    unpack_layers "$(image_for_skopeo)" "$dir" || return
    [[ $(digest_of_image) == "$image_digest" ]] || { echo 'The image has changed meanwhile. Try again.' && return 1; }
    return 0
  fi
  mkdir "$dir/root"
  if [[ -d $image ]]; then
    local options=(--numeric-owner --xattrs '--xattrs-include=*')
    tar -C "$image" "${options[@]}" --one-file-system --warning=no-file-ignored -cf - . | tar -C "$dir/root" "${options[@]}" -xpf -
    return
  fi
  tar -C "$dir/root" --numeric-owner --xattrs '--xattrs-include=*' -xpf "$image" || return
  # `docker save` and `podman save` write archives of layers.
  if [[ ! -d $dir/root/etc && (-f $dir/root/manifest.json || -f $dir/root/oci-layout) ]]; then
    local transport=oci-archive
    [[ ! -f $dir/root/manifest.json ]] || transport=docker-archive
    rm -rf "$dir/root"
    (need_image_tools) && unpack_layers "$transport:$image" "$dir"
  fi
}

unpack_layers() { # NAME for skopeo, DIRECTORY
  skopeo copy --quiet --remove-signatures "$1" "oci:$2/layout:base" &&
    umoci raw unpack --image "$2/layout:base" "$2/root" && rm -rf "$2/layout"
}

build_image_base() {
  local log=$base_store/image.log status=0
  say "building the base from $image: the first time only"
  rm -rf "$base_store"/image-*.new
  mkdir "$base_dir.new"
  if unpack_image "$base_dir.new" 9>&- 7>&- </dev/null >"$log" 2>&1; then
    setpriv --pdeathsig KILL unshare --mount --propagation private --pid --uts --ipc --fork --kill-child --mount-proc \
      "$here/make-image-base" "$base_dir.new/root" 9>&- 7>&- >>"$log" 2>&1 </dev/null || status=$?
  else
    status=$exit_usage
  fi
  if ((status != 0)); then
    rm -rf "$base_dir.new"
    tail -n 15 "$log" >&2
    ((status != exit_usage)) || fail "$exit_usage" "the lab cannot use the image $image"
    fail "$exit_failed" "building the base failed; all of its output is in $log"
  fi
  mv "$base_dir.new" "$base_dir"
}

# An image may have given the usual numbers to its own users.
owner_in_base() { # USER
  awk -F: -v user="$1" '$1 == user {print $3 ":" $4}' "$base_dir/root/etc/passwd"
}
