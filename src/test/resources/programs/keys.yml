- hosts: node0
  tasks:
    - tags: prepare
      apt: {name: [gnupg, rpm, dnf, openssl], install_recommends: false, update_cache: true, cache_valid_time: 3600}
    - tags: prepare
      shell: |
        set -ex
        mkdir -p /srv/keys /etc/yum.repos.d
        cd /srv/keys
        gpg --homedir . --batch --passphrase '' --quick-generate-key lab@example.com rsa2048
        gpg --homedir . --armor --export >lab.asc
        cp /usr/share/keyrings/debian-archive-keyring.gpg shared.gpg
        ssh-keygen -t ed25519 -N '' -f id
        mv id.pub expected
    - tags: create
      block:
        - apt_key: {file: /srv/keys/lab.asc}
        - apt_key: {file: /srv/keys/lab.asc, keyring: /srv/keys/shared.gpg}
        - rpm_key: {key: /srv/keys/lab.asc}
        - yum_repository: {name: lab, description: The lab, baseurl: 'file:///srv/keys', enabled: false}
        - openssh_keypair: {path: /srv/keys/id, type: ed25519, size: 4096}
        - openssl_privatekey: {path: /srv/keys/key, size: 2048}
        - openssl_csr: {path: /srv/keys/csr, privatekey_path: /srv/keys/key, common_name: lab, subject_alt_name: ['DNS:lab.example.com']}
        - x509_certificate: {path: /srv/keys/crt, csr_path: /srv/keys/csr, privatekey_path: /srv/keys/key, provider: selfsigned}
    - tags: created
      shell: |
        set -ex
        apt-key list | grep lab@example.com
        grep debian.org /srv/keys/shared.gpg
        cmp /srv/keys/id.pub /srv/keys/expected
        rpm -qi gpg-pubkey | grep lab@example.com
        dnf repolist --disabled | grep 'The lab'
        openssl verify -CAfile /srv/keys/crt -verify_hostname lab.example.com /srv/keys/crt
    - tags: remove
      block:
        - apt_key: {file: /srv/keys/lab.asc, state: absent}
        - apt_key: {file: /srv/keys/lab.asc, keyring: /srv/keys/shared.gpg, state: absent}
        - rpm_key: {key: /srv/keys/lab.asc, state: absent}
        - yum_repository: {name: lab, state: absent}
        - x509_certificate: {path: /srv/keys/crt, state: absent}
        - openssl_csr: {path: /srv/keys/csr, state: absent}
        - openssl_privatekey: {path: /srv/keys/key, state: absent}
    - tags: clean
      shell: |
        rm -r /srv/keys
