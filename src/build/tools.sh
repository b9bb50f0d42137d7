# shellcheck shell=bash
# Installs the missing tools of the tests with apt-get, or names them, and sets JAVA_HOME and PATH.
#
# usage, at the top of the checkout: source src/build/tools.sh unit|all

# shellcheck source=jdk.sh
source src/build/jdk.sh

# The launcher may have installed Maven there.
PATH=$PATH:${XDG_DATA_HOME:-${HOME-}/.local/share}/plumb/jdk/bin

missing=()
need() { # COMMAND PACKAGE
  PATH=$PATH:/usr/sbin command -v "$1" >/dev/null || missing+=("$2")
}
need git git
# Programs that modules run in tests with the local connection.
for program in bzip2 curl file gpg make npm openssl perl python3 sudo unzip wget zip; do need $program $program; done
need xz xz-utils
need pip3 python3-pip
need setfacl acl
need rsync rsync
need pgrep procps
need ip iproute2
need ssh openssh-client
need sshd openssh-server
need /usr/lib/cargo/bin/coreutils/stat rust-coreutils
# Shells that may be a host's /bin/sh or a login shell.
for shell in busybox fish ksh mksh tcsh zsh; do need $shell $shell; done
# Tests compare with Ansible's vault and inventory, and load its plugins.
need ansible-vault ansible-core
/usr/bin/python3 -c 'import yaml' 2>/dev/null || missing+=(python3-yaml)
if [[ $1 == all ]]; then
  for program in shellcheck mypy nats-server socat strace; do need $program $program; done
fi
# For the lab's tests, which are skipped where it cannot run.
if lab/requirements 2>/dev/null; then
  need systemd-nspawn systemd-container
  need debootstrap debootstrap
  need iptables iptables
  # debootstrap verifies Debian 13 with it; an installed package may be too old.
  compgen -G '/usr/share/keyrings/debian-archive-trixie-*' >/dev/null || missing+=(debian-archive-keyring)
fi

src/build/set-up ${missing[@]+"${missing[@]}"}

# Debian does not package these linters. The test of a missing one reports that it is skipped.
for package in ruff=0.16 actionlint; do
  linter=${package%=*}
  if [[ $1 == all ]] && ! command -v "$linter" >/dev/null && command -v micromamba >/dev/null; then
    prefix=${XDG_CACHE_HOME:-$HOME/.cache}/plumb-ci/$linter
    [[ -x $prefix/bin/$linter ]] || micromamba create -q -y -p "$prefix" -c conda-forge "$package" >&2 ||
      echo "verify: could not install $linter" >&2
    PATH=$PATH:$prefix/bin
  fi
done

# Debian has this collection only in a package of 250 MB, whose others would hide those of the tests.
cache=${XDG_CACHE_HOME:-$HOME/.cache}/plumb-ci
if [[ $1 == all && ! -d $cache/ansible_collections ]]; then
  mkdir -p "$cache"
  download=$(mktemp -d "$cache/download.XXXXXX")
  (
    cd "$download" && { apt-get -qq download ansible || { apt-get -qq update && apt-get -qq download ansible; }; } &&
      dpkg --fsys-tarfile ansible_*.deb | tar -x --strip-components=5 ./usr/lib/python3/dist-packages/ansible_collections/ansible/posix &&
      mv ansible_collections ..
  ) >&2 || echo "verify: could not get the collection ansible.posix" >&2
  rm -rf "$download"
fi

JAVA_HOME=$(find_jdk)
export JAVA_HOME

summarize_tests() { # STARTED STATUS [OPTION...]
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 src/build/tests/TestSummary.java target "$@"
}
