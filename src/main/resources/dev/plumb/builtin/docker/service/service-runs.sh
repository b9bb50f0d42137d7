# Succeeds when no update is under way and all tasks have run for three seconds: a task that
# fails at once also has the state "running" for a moment.

tasks() {
  docker service ps --filter desired-state=running --format '{{.ID}} {{.CurrentState}}' "$1" | cut -d ' ' -f 1,2 | sort
}
update() {
  docker service inspect --format '{{with .UpdateStatus}}{{.State}}{{end}}' "$1"
}
runs() {
  case $(update "$1") in updating | rollback_started) return 1 ;; esac
  before=$(tasks "$1")
  desired=$(docker service ls --filter "name=$1" --format '{{.Name}} {{.Replicas}}' | sed -n "s|^$1 [0-9]*/\\([0-9]*\\).*|\\1|p")
  [ "$(echo "$before" | grep -c ' Running$')" = "$desired" ] && sleep 3 && [ "$(tasks "$1")" = "$before" ] &&
    case $(update "$1") in updating | rollback_started) return 1 ;; esac
}
