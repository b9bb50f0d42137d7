examples: |
  - name: sign a request with its own key
    x509_certificate:
      path: /etc/ssl/web.crt
      csr_path: /etc/ssl/web.csr
      provider: selfsigned
      privatekey_path: /etc/ssl/private/web.key
