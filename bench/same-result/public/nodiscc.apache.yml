# commit: 5481bc99
# drift: a2dissite -q 000-sites
# random: etc/apache2/md/md_store\.json|etc/ssl/.*/localhost\.(crt|csr|key)
# The checkout nodiscc.xsrv must also be installed as a collection.
- hosts: all
  vars:
    apache_letsencrypt_email: admin@shop.test
  roles:
    - apache
