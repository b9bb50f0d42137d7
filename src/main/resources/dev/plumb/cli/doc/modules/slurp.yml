returns:
  content: The content of the file, in Base64 unless `armor` is false.
  encoding: Either `base64` or, without `armor`, `utf-8`.
  source: The path of the file.
examples: |
  - name: read the token of the first server
    slurp:
      src: /var/lib/app/token
    register: token
