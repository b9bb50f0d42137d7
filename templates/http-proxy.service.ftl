# Written by plumb from templates/http-proxy.service.ftl; the next apply overwrites manual changes.
[Unit]
Description=configurable-http-proxy on port ${http_proxy_port}
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
Type=exec
${cluster_note_digests} ${http_proxy_unit_file} ${http_proxy_env_file}${bool(http_proxy_tls)?then(" " + cluster_proxy_pem, "")}
DynamicUser=yes
<#if int(http_proxy_port) lt 1024>
AmbientCapabilities=CAP_NET_BIND_SERVICE
</#if>
EnvironmentFile=${http_proxy_env_file}
<#if bool(http_proxy_tls)>
LoadCredential=server.pem:${cluster_proxy_pem}
</#if>
ExecStart=/usr/local/bin/configurable-http-proxy --port=${http_proxy_port} --api-ip=127.0.0.1 --api-port=${http_proxy_api_port} \
<#if bool(http_proxy_tls)>
  --ssl-key=${r"${CREDENTIALS_DIRECTORY}"}/server.pem --ssl-cert=${r"${CREDENTIALS_DIRECTORY}"}/server.pem \
</#if>
  --default-target=${http_proxy_default_target}
Restart=always
RestartSec=1s

[Install]
WantedBy=multi-user.target
