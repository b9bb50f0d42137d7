# The start of a script that queries docker: it ends the script if docker is missing or stopped.
# A stopped dockerd is not contacted, because socket activation would start it.

# The pid file has no newline at its end: read sets the variable, but fails.
read -r docker_pid 2>/dev/null </run/docker.pid
if [ -z "$DOCKER_HOST" ] && ! [ -d "/proc/${docker_pid:-none}" ] &&
  systemctl is-active --quiet docker.socket 2>/dev/null &&
  ! systemctl is-active --quiet docker.service
then
  echo 'Cannot connect to the Docker daemon: it is stopped' >&2
  exit 1
fi
command -v docker >/dev/null || exit 127
