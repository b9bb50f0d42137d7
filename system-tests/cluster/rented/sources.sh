# shellcheck shell=bash
# The provider's mirror: Debian's docker-registry, and nginx with a package index and the downloads; after provider.sh.
# shellcheck disable=SC2154 # accept.sh and provider.sh set variables

readonly registry=$mirror:5000
# What takes long to make is kept until its recipe changes.
cache=/var/tmp/plumb-rented/$(cat "$suite"/{sources.sh,wheels.py} | sha256sum | cut -c 1-12)
readonly cache

# The value of a setting in a new project.
default_of() {
  sed -n "s/^    $1: //p" "$here/../src/main/resources/dev/plumb/cli/command/starter/cluster/settings.yml"
}

notebook_version() {
  default_of jupyter_version
}

checksum() {
  echo "sha256:$(sha256sum <"$1" | cut -d ' ' -f 1)"
}

serve_sources() {
  served=$dir/sources/files
  rm -rf "$dir/sources"
  mkdir -p "$served" && mkdir -p "$cache" &&
    make_certificates && keep base.tar.gz make_base_layer && keep "index-$(notebook_version)" make_index &&
    cp -r "$cache/index-$(notebook_version)/simple" "$here/../lab/stand-ins/calicoctl" "$served" &&
    ln -s "$cache/index-$(notebook_version)/wheels" "$served" &&
    make_package && start_nginx && start_registry &&
    push "library/$(default_of base_image)" "tarball:$cache/base.tar.gz" && push calico/node:v1.1.3 "docker-archive:$images_dir/calico-node.tar"
}

keep() { # NAME FUNCTION, which gets the path to make
  [[ -e $cache/$1 ]] || { rm -rf "${cache:?}/new" && "$2" "$cache/new" && mv "$cache/new" "$cache/$1"; }
}

make_certificates() {
  local new=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650)
  [[ -e $cache/server.crt ]] || {
    "${new[@]}" -subj /CN=provider -keyout "$dir/ca.key" -out "$cache/ca.crt" -addext "nameConstraints=permitted;DNS:$mirror" &&
      "${new[@]}" -subj "/CN=$mirror" -keyout "$cache/server.key" -out "$cache/server.crt" -CA "$cache/ca.crt" -CAkey "$dir/ca.key" \
        -addext "subjectAltName=DNS:$mirror" -addext basicConstraints=CA:FALSE
  }
}

# As Debian's own image is made: debootstrap's minimum, without Python or curl, in which packages start no service.
make_base_layer() {
  local root=$dir/base
  mkdir -p "$dir/debs" && cp -r "$cache_dir/debootstrap-$codename/." "$dir/debs"
  unshare --mount --pid --fork --kill-child --mount-proc debootstrap --variant=minbase --cache-dir="$dir/debs" "$codename" "$root" "$(debian_mirror)" &&
    on node0 'cat /etc/apt/sources.list' >"$root/etc/apt/sources.list" &&
    cp -r "$here/../lab/base-files/etc/dpkg" "$root/etc" &&
    echo 'DPkg::Post-Invoke { "rm -f /var/cache/apt/archives/*.deb"; };' >"$root/etc/apt/apt.conf.d/docker-clean" &&
    install <(printf '#!/bin/sh\nexit 101\n') "$root/usr/sbin/policy-rc.d" &&
    install -D -m 644 "$cache/ca.crt" "$root$provider_ca" &&
    find "$root"/var/{cache/apt,lib/apt/lists} "$root"/usr/share/{doc,info,locale,man} -type f -delete &&
    tar -C "$root" --numeric-owner --exclude='./dev/*' -c . | gzip -1 >"$1"
}

# For Debian 12, whose Python 3.11.2 is too old for soupsieve 3: pip has no other version to fall back on here. The cell installs toolz.
make_index() {
  micromamba create --yes --quiet --no-pyc --prefix "$dir/conda" --override-channels --channel conda-forge \
    python=3.11 "notebook=$(notebook_version)" jupyter 'soupsieve<3' toolz &&
    python3 "$suite/wheels.py" "$dir/conda" "$1"
}

make_package() {
  local root=$dir/sources/package
  install -D -t "$root/usr/bin" "$here"/../lab/stand-ins/mesos-{master,agent} && install -d "$root/DEBIAN" &&
    printf '%s\n' 'Package: aventer-mesos' 'Version: 0' 'Architecture: all' 'Depends: python3' 'Maintainer: plumb' \
      "Description: the lab's stand-ins for Mesos" >"$root/DEBIAN/control" &&
    dpkg-deb --build "$root" "$served/aventer-mesos.deb"
}

start_nginx() {
  cat >"$dir/sources/nginx.conf" <<CONFIGURATION
user root;
pid nginx.pid;
events {}
http {
  access_log access.log;
  types { text/html html; }
  default_type application/octet-stream;
  server {
    listen 80;
    listen 443 ssl;
    ssl_certificate $cache/server.crt;
    ssl_certificate_key $cache/server.key;
    root $served;
  }
}
CONFIGURATION
  provider nginx -p "$dir/sources" -c nginx.conf -e error.log
}

start_registry() {
  cat >"$dir/sources/registry.yml" <<YAML
version: 0.1
log: {level: error}
storage: {filesystem: {rootdirectory: $dir/sources/images}}
http: {addr: ':${registry#*:}', tls: {certificate: $cache/server.crt, key: $cache/server.key}}
YAML
  provider setsid --fork docker-registry serve "$dir/sources/registry.yml" </dev/null >"$dir/sources/registry.log" 2>&1
  provider curl -sSf --noproxy '*' --retry 20 --retry-delay 1 --retry-connrefused --insecure "https://127.0.0.1:${registry#*:}/v2/"
}

push() { # IMAGE SOURCE
  provider skopeo copy --quiet --dest-tls-verify=false "$2" "docker://127.0.0.1:${registry#*:}/$1"
}
