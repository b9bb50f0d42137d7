doc: Writes the ECDSA key whose private number is a secret of cluster_secret, so that all hosts have the same key.
args:
  secret_file: {type: path, doc: The file with 64 hexadecimal digits., example: /etc/plumb-cluster/ssh-user-secret}
  private: {type: path, doc: The file of the private key., example: /etc/app/key}
  mode: {default: '600', doc: "Its mode, in three digits.", example: "'644'"}
  public: {type: path, doc: The file of the public key., example: /etc/app/authorized_keys}
  prefix: {default: '', doc: What precedes the public key in its line., example: "'server '"}
vars:
  # The digits around the secret make it an ECPrivateKey of RFC 5915 on the curve P-256. ssh-keygen reads its input twice, so it gets
  # only the public key.
  derive: |
    private() {
      { printf 30310201010420; tr -d '\n' <"$1" | tr a-f A-F; printf A00A06082A8648CE3D030107; } | basenc -d --base16 | openssl pkey -inform DER
    }
    public() { printf %s "$5"; private "$1" | openssl pkey -pubout | ssh-keygen -i -m PKCS8 -f /dev/stdin; }
  compare: '[ "$(stat -c %a "$2")" = "$3" ] && private "$@" | cmp -s - "$2" && public "$@" | cmp -s - "$4" || exit 1'
  write: 'umask 077 && private "$@" >"$2" && chmod "$3" "$2" && public "$@" >"$4" && chmod 644 "$4"'
  words: [sh, "${secret_file}", "${private}", "${mode}", "${public}", "${prefix}"]
probes:
  differs: {command: [sh, -c, "${derive}${compare}", "${words}"], read: status}
properties:
  key:
    now: (differs == 0)?then("shared", "absent or different")
    wanted: '"shared"'
    steps: [{run: [sh, -c, "${derive}${write}", "${words}"]}]
footprint:
  - reads: ${secret_file}
  - writes: ${private}
  - writes: ${public}
