# The settings that limit the logs of containers, unless docker_settings has its own.
docker_log_settings: >-
  ${(int(container_log_megabytes) > 0 && !docker_settings["log-driver"]?? && !docker_settings["log-opts"]??)
  ?then({"log-opts": {"max-size": container_log_megabytes + "m", "max-file": "3"}}, {})}
