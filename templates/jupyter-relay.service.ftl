# Written by plumb from templates/jupyter-relay.service.ftl; the next apply overwrites manual changes.
[Unit]
Description=Relay from 127.0.0.1:${swarm_relay_port} to the notebook in the swarm
BindsTo=docker.service
After=docker.service
StartLimitIntervalSec=0

[Service]
Type=exec
${cluster_note_digests} ${swarm_relay_unit_file}
ExecStartPre=-/usr/bin/env docker rm --force jupyter-relay
# socat resolves the name for each connection, so it follows the notebook to another host. The dot keeps search domains out.
ExecStart=/usr/bin/env docker run --rm --init --pull=never --name=jupyter-relay --cap-drop=ALL --read-only --log-driver=none \
  --network=${swarm_network} --publish=127.0.0.1:${swarm_relay_port}:8888 ${swarm_relay_image} \
  TCP4-LISTEN:8888,fork,reuseaddr,nodelay,backlog=128 TCP4:tasks.jupyter.:${jupyter_port},nodelay,connect-timeout=5
SuccessExitStatus=143
Restart=always
RestartSec=3s

[Install]
WantedBy=docker.service
