examples: |
  - name: packages of a vendor
    apt_repository:
      repo: deb [signed-by=/etc/apt/keyrings/docker.asc] https://download.docker.com/linux/debian bookworm stable
      filename: docker
