returns:
  content: The content of the file, in Base64.
  encoding: Always `base64`.
  source: The path of the file.
examples: |
  - name: read the token of the first server
    slurp:
      src: /var/lib/app/token
    register: token
