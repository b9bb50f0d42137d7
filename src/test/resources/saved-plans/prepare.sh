# shellcheck shell=sh
# What the cases of cases.yml need. It follows interruptions-programs.sh, whose functions it uses and replaces.

# These hosts keep Debian's package lists in the usual place.
debian() {
  [ -n "$(find /var/lib/apt/lists -name '*_Packages*')" ] || apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends "$@" >/dev/null
}

prepare_tools() { debian acl git make rsync python3-venv python3-lxml locales gnupg; }
prepare_apache() { debian apache2; disable_unit apache2; }
prepare_rpm_tools() { debian rpm; }
prepare_postgresql() { debian postgresql; }
prepare_mariadb() { debian mariadb-server; }
prepare_supervisor() { debian supervisor; }

prepare_docker() {
  debian docker.io busybox-static
  install -D /bin/busybox /srv/given/tree/bin/busybox
  tar -C /srv/given/tree -c . | docker import - plan-base
}

prepare_web() {
  echo a >page
  curl -fso /dev/null 127.0.0.1:8099 || systemd-run --quiet python3 -m http.server --bind 127.0.0.1 --directory /srv/given 8099
  curl -fso /dev/null --retry 30 --retry-connrefused --retry-delay 1 127.0.0.1:8099
}

prepare_node() {
  mkdir -p /srv/given/tree/a
  (need web npm)
}

prepare_block() {
  (need disks)
  empty_devices
}

# A repository of small packages. plan-app needs plan-lib, and plan-new has two versions.
prepare_repository() {
  : >Packages
  for package in plan-lib=1 plan-app=1 plan-new=1 plan-new=2 plan-editor=1; do
    name=${package%=*} version=${package#*=}
    mkdir -p "$package/DEBIAN" "$package/etc/$name"
    echo "$version" >"$package/etc/$name/settings"
    printf '%s\n' "Package: $name" "Version: $version" 'Architecture: all' 'Maintainer: nobody' 'Description: test' >"$package/DEBIAN/control"
    case $name in
      plan-app) echo 'Depends: plan-lib' >>"$package/DEBIAN/control" ;;
      plan-editor)
        printf '%s\n' '#!/bin/sh' 'update-alternatives --install /usr/local/bin/plan-tool plan-tool /bin/false 90' >"$package/DEBIAN/postinst"
        chmod +x "$package/DEBIAN/postinst" ;;
    esac
    dpkg-deb --build "$package" "${name}_$version.deb" >/dev/null
    { cat "$package/DEBIAN/control"; printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "${name}_$version.deb" \
      "$(wc -c <"${name}_$version.deb")" "$(sha256sum <"${name}_$version.deb" | cut -c 1-64)"; } >>Packages
  done
}

# Runs a case of apt with that repository alone, which takes a fraction of the time.
only_repository() {
  [ -e /srv/given/sources.list ] || { mv /etc/apt/sources.list /srv/given/; mv /var/lib/apt/lists /srv/given/debian-lists; }
  dpkg --purge plan-app plan-lib plan-new plan-editor 2>/dev/null
  rm -rf /etc/apt/sources.list.d/plan* /etc/apt/preferences.d/plan* /var/lib/apt/lists
  mkdir -p /var/lib/apt/lists/partial
  echo 'deb [trusted=yes] copy:/srv/given/repository ./' >/etc/apt/sources.list
  apt-get update -qq
}
all_repositories() {
  [ -e /srv/given/sources.list ] || return 0
  rm -rf /var/lib/apt/lists /etc/apt/sources.list.d/plan* /etc/apt/preferences.d/plan*
  mv /srv/given/sources.list /etc/apt/
  mv /srv/given/debian-lists /var/lib/apt/lists
}

# Removes what could disturb other tests.
clean_up() {
  dpkg --purge plan-app plan-lib plan-new plan-editor
  all_repositories
  systemctl disable --now plan.service plan-job.timer
  rm -rf /srv/plan /etc/systemd/system/plan* /etc/cron.d/plan /etc/sudoers.d/plan /etc/ssh/sshd_config.d/plan.conf /var/lib/plumb/managed
  systemctl daemon-reload
  for name in $(getent passwd | sed -n 's/^\(plan-[^:]*\):.*/\1/p'); do userdel -r "$name"; done
  groupdel plan-g
  iptables -F PLAN && iptables -X PLAN
  [ ! -L /srv/given/a.device ] || detach_devices
} >/dev/null 2>&1

# Prints what the cases change, for a comparison of two hosts.
state() {
  find /srv/plan /etc/plan* /etc/cron.d /etc/sudoers.d /etc/systemd/system/plan* -name .git -prune -o -name venv -prune -o -name node_modules -prune -o \
    -printf '%p %y %m %u %g %l\n' 2>/dev/null | sort
  find /srv/plan -name '*.txt' -type f -print0 | sort -z | xargs -0r grep -s ''
  getent passwd | grep ^plan
  getent group | grep ^plan
  dpkg-query -Wf '${Package} ${Version} ${db:Status-Abbrev}\n' 'plan-*' 2>/dev/null
  systemctl show --property=Id,ActiveState,UnitFileState,NeedDaemonReload,Environment 'plan*' | paste -sd ' ' | sed 's/  /\n/g' | sort
  iptables -S PLAN 2>/dev/null
  docker ps -aqf name=plan 2>/dev/null | xargs -r docker inspect -f '{{.Name}} {{.State.Running}} {{.Config.Env}}' | tr ' []' '\n' | sort
  true
}
