# What the cases of edits.yml use on a host.
# shellcheck shell=bash

# Prints what a case has in its directory. Keys, archives and Git's own files differ between any two hosts.
files() {
  find . -mindepth 1 -name '*.git' -prune -o -printf '%p %y %m %u:%g %l\n'
  grep -rasn '' . --exclude-dir='*.git' --exclude=.git --exclude-dir=.ssh --exclude='*.tar' --exclude='*.key' --exclude='*.crt' --exclude='*.srl' | cat -v
}

# Prints the values of docker's JSON, one a line.
facts() { # LABEL [PATH...]
  jq -r --arg of "$1" '.[] | paths(scalars != null and scalars != false) as $path | ($path | map(tostring) | join(".")) as $name
    | select($ARGS.positional == [] or any($ARGS.positional[]; . as $start | $name | startswith($start)))
    | "\($of) \(if $name | test("Env|Cap") then $name | sub("[0-9]+$"; "") else $name end)=\(getpath($path) | tojson)"' --args "${@:2}"
}

swarm() { # FIELD
  docker info -f '{{json .Swarm.Cluster}}' | jq -c ".$1"
}

# Installs a package with a configuration file.
configured() { # NUMBER
  mkdir -p /tmp/package/{DEBIAN,etc}
  printf 'Package: gen%s\nVersion: 1.0\nArchitecture: all\nMaintainer: gen\nDescription: gen\n' "$1" >/tmp/package/DEBIAN/control
  echo "/etc/gen$1" | tee /tmp/package/DEBIAN/conffiles >"/tmp/package/etc/gen$1"
  dpkg-deb -b /tmp/package /tmp/package.deb && dpkg -i /tmp/package.deb
  rm -r /tmp/package
}

# Offers the two versions of a package in the releases "old" and "new".
released() { # NUMBER
  for release in old:1.0 new:2.0; do
    local directory=/srv/${release%:*}$1
    mkdir "$directory"
    cp "/srv/repository/gen$1-${release#*:}.deb" "$directory"
    awk -v RS= -v file="gen$1-${release#*:}.deb" 'index($0, file)' /srv/repository/Packages >"$directory/Packages"
    printf 'Suite: %s\nDate: %s\nSHA256:\n %s %s Packages\n' "${release%:*}" "$(date -Ru)" "$(sha256sum <"$directory/Packages" | cut -c1-64)" "$(stat -c %s "$directory/Packages")" >"$directory/Release"
    echo "deb [trusted=yes] file:$directory ./" >>/etc/apt/sources.list.d/releases.list
  done
  apt-get update -qq
}
