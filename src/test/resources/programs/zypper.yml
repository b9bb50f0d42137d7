# Debian's zypper with a repository of empty packages. Without /etc/debian_version, plumb does not choose apt.
- hosts: node0
  tasks:
    - name: remove a package manager that has precedence
      tags: prepare
      apt: {name: dnf, state: absent}
    - tags: prepare
      apt: {name: [zypper, rpm], install_recommends: false, update_cache: true, cache_valid_time: 3600}
    - tags: prepare
      shell: |
        set -ex
        mkdir -p /srv/zypper
        cd /srv/zypper
        echo '%_dbpath /var/lib/rpm' >/root/.rpmmacros
        for name in rpm old new; do
          for version in 1 2; do
            printf 'Name: %s\nVersion: %s\nRelease: 1\nBuildArch: noarch\nSummary: lab\nLicense: none\n%%description\n%%files\n' $name $version >spec
            rpmbuild --quiet -bb --define '_rpmdir /srv/zypper' spec
          done
        done
        zypper -n addrepo --no-gpgcheck /srv/zypper/noarch lab
        zypper -n install rpm old=1
        mv /etc/debian_version .
    - tags: create
      block:
        - zypper: {name: new}
        - zypper: {name: old, state: latest}
    - tags: created
      command: rpm -q new old-2
    - tags: remove
      zypper: {name: [old, new], state: absent}
    - tags: clean
      shell: |
        mv /srv/zypper/debian_version /etc
        rm -r /srv/zypper /root/.rpmmacros /var/lib/rpm /etc/zypp/repos.d/lab.repo
        apt-get remove -qq zypper
