examples: |
  - name: download a program and verify it
    get_url:
      url: https://example.com/tool-1.4.2
      dest: /usr/local/bin/tool
      checksum: sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
      mode: "0755"
