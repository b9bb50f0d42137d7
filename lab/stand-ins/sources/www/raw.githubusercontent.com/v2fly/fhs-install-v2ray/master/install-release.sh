#!/bin/bash
# A STAND-IN for V2Ray's installer. Like it, it downloads a release and writes a unit, which it does not start.
set -eo pipefail
curl -fsSL https://github.com/v2fly/v2ray-core/releases/download/v4/v2ray-linux-64.tar.gz | tar -xz -C /usr/local/bin
mkdir -p /usr/local/etc/v2ray
cat >/etc/systemd/system/v2ray.service <<'END'
[Service]
User=nobody
ExecStart=/usr/local/bin/v2ray -config /usr/local/etc/v2ray/config.json
Restart=on-failure
[Install]
WantedBy=multi-user.target
END
systemctl daemon-reload
