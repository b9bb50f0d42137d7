doc: Generates the key and the certificate that identify a host to Syncthing, without a connection to anybody.
args:
  home: {type: path, doc: The directory of Syncthing., example: /var/lib/plumb-notebooks/state}
  user: {doc: Its owner., example: plumb-notebooks}
probes:
  private: {stat: "${home}/key.pem"}
  public: {stat: "${home}/cert.pem"}
properties:
  key:
    now: (private.size gt 0 && public.size gt 0)?then("present", "absent")
    wanted: '"present"'
    steps: [{run: [runuser, -u, "${user}", --, syncthing, generate, "--home=${home}", --no-default-folder, --skip-port-probing]}]
footprint:
  - creates: ${home}/key.pem
  - creates: ${home}/cert.pem
