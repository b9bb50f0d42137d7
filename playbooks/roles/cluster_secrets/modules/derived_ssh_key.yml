doc: Writes the ECDSA key whose private number is a secret of cluster_secret, so that all hosts have the same key.
args:
  secret_file: {type: path, doc: The file with 64 hexadecimal digits., example: /etc/plumb-cluster/ssh-user-secret}
  private: {type: path, doc: The file of the private key., example: /etc/app/key}
  mode: {default: '600', doc: "Its mode, in three digits.", example: "'644'"}
  public: {type: path, doc: The file of the public key., example: /etc/app/authorized_keys}
  prefix: {default: '', doc: What precedes the public key in its line., example: "'server '"}
vars:
  words: ["${secret_file}", "${private}", "${mode}", "${public}", "${prefix}"]
probes:
  differs: {script: [derived_ssh_key.sh, compare, "${words}"], read: status, concurrent: true}
properties:
  key:
    now: (differs == 0)?then("shared", "absent or different")
    wanted: '"shared"'
    steps: [{script: [derived_ssh_key.sh, write, "${words}"]}]
footprint:
  - reads: ${secret_file}
  - writes: ${private}
  - writes: ${public}
