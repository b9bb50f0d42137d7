# docker_settings, with the limit of the logs if their driver has one.
docker_own_settings: >-
  ${(int(container_log_megabytes) > 0 && docker_limited_drivers?seq_contains(docker_settings["log-driver"]!"json-file"))
  ?then(docker_settings + {"log-opts": combine(docker_log_limit, docker_settings["log-opts"]!{})}, docker_settings)}
docker_log_limit: {max-size: "${container_log_megabytes}m", max-file: '3'}
docker_limited_drivers: [json-file, local]
