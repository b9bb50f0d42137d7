# title: wait for the tasks of

# include service-runs.sh
end=$(($(date +%s) + $2))
reason="do not run after $2 s"
while [ "$(date +%s)" -lt "$end" ]; do
  runs "$1"
  status=$?
  case $3/$(update "$1") in
    updated/paused) reason='failed, and docker paused the update'; break ;;
    updated/rollback_*) reason='failed, and docker rolled the update back'; break ;;
  esac
  [ $status != 0 ] || exit 0
  sleep 1
done
{
  echo "Tasks of the service $1 $reason. They report:"
  docker service ps --no-trunc --format '{{.CurrentState}}{{with .Node}} on {{.}}{{end}} {{.Error}}' "$1" | head -n 6
  echo "To read their output, run: docker service logs $1"
} >&2
exit 1
