# title: docker inspect the containers with
# Arguments: a filter, and the compose project, if any.
# Prints the containers and the project's networks as JSON, and the names of images and volumes. A NUL ends each part.
# include host/docker/fail-if-stopped.sh
# include inspect-containers.sh
inspect_containers "$@" || exit
docker image ls --all --no-trunc --format '{{.ID}} {{.Repository}}:{{.Tag}}' && printf '\0' && docker volume ls --quiet && printf '\0' && docker network ls --format '{{.Name}}'
