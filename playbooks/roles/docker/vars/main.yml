# The settings that limit the logs of containers, unless docker_settings has its own.
docker_log_settings: >-
  ${(int(container_log_megabytes) > 0 && !docker_settings["log-driver"]?? && !docker_settings["log-opts"]??)
  ?then({"log-opts": docker_log_limit}, {})}

# docker_settings, whose log-opts keep the limit if the driver has one.
docker_own_settings: >-
  ${(bool(container_log_keep_limit) && int(container_log_megabytes) > 0 && (docker_settings["log-driver"]?? || docker_settings["log-opts"]??)
  && ["json-file", "local"]?seq_contains(docker_settings["log-driver"]!"json-file"))
  ?then(docker_settings + {"log-opts": combine(docker_log_limit, docker_settings["log-opts"]!{})}, docker_settings)}
docker_log_limit: {max-size: "${container_log_megabytes}m", max-file: '3'}
