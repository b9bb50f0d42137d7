unsupported:
  repo, state: As returned keys, that is; they would repeat the arguments `name` and `state`.
examples: |
  - name: packages of a vendor
    yum_repository:
      name: vendor
      description: Packages of the vendor
      baseurl: https://rpm.example.com/el9
      gpgkey: https://rpm.example.com/RPM-GPG-KEY
