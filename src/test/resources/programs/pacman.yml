# Debian's pacman with a repository of empty packages. Without /etc/debian_version, plumb does not choose apt.
- hosts: node0
  tasks:
    - name: remove a package manager that has precedence
      tags: prepare
      apt: {name: dnf, state: absent}
    - tags: prepare
      apt: {name: [pacman-package-manager, makepkg, libarchive-tools], install_recommends: false, update_cache: true, cache_valid_time: 3600}
    - tags: prepare
      shell: |
        set -ex
        mkdir -p /srv/pacman /var/lib/pacman
        cd /srv/pacman
        for name in pacman old new; do
          for version in 1 2; do
            printf 'pkgname = %s\npkgver = %s-1\narch = any\n' $name $version >.PKGINFO
            tar -czf $name-$version-1-any.pkg.tar.gz .PKGINFO
          done
        done
        repo-add lab.db.tar.gz ./*-2-1-*
        printf '[options]\nSigLevel = Never\n[lab]\nServer = file:///srv/pacman\n' >/etc/pacman.conf
        pacman -U --noconfirm pacman-2-* old-1-*
        mv /etc/debian_version .
    - name: without the list of the repository, it is unknown whether a package is the latest
      tags: prepare
      pacman: {name: old, state: latest}
      register: unknown
      ignore_errors: true
    - tags: prepare
      assert: {that: unknown.failed}
    - tags: prepare
      command: pacman -Sy
    - tags: create
      block:
        - pacman: {name: new}
        - pacman: {name: old, state: latest}
    - tags: created
      command: pacman -T new old=2
    - tags: remove
      pacman: {name: [old, new], state: absent}
    - tags: clean
      shell: |
        mv /srv/pacman/debian_version /etc
        rm -r /srv/pacman /var/lib/pacman
