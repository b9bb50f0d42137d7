examples: |
  - name: packages of a vendor
    deb822_repository:
      name: docker
      uris: https://download.docker.com/linux/debian
      suites: bookworm
      components: stable
      signed_by: /etc/apt/keyrings/docker.asc
