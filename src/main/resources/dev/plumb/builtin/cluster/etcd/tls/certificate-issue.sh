# title: print a new key and its certificate from the CA in

# include certificate-new-key.sh
printf '%s\n' "$key"
printf '%s\n' "$key" | openssl req -new -key /dev/stdin -subj "/CN=$2" |
  openssl x509 -req -sha256 -CA "$1/ca.crt" -CAkey "$1/ca.key" -days "$3" \
    -set_serial "0x$(openssl rand -hex 16)" -extfile /dev/fd/3 3<<END
basicConstraints = critical, CA:false
keyUsage = critical, digitalSignature
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid
extendedKeyUsage = $4
${5:+subjectAltName = $5}
END
