# title: print a new CA, valid for these days:

# include certificate-new-key.sh
printf '%s\n' "$key"
printf '%s\n' "$key" | openssl req -new -x509 -sha256 -days "$1" -key /dev/stdin \
  -subj "/CN=etcd CA $(openssl rand -hex 4)" -config /dev/fd/3 3<<END
[req]
distinguished_name = name
x509_extensions = ca
[name]
[ca]
basicConstraints = critical, CA:true
keyUsage = critical, keyCertSign, cRLSign
subjectKeyIdentifier = hash
END
