# title: list the paths of
# Arguments: units of the system, and containers after a slash. Prints a line with the name for each path that one runs, reads or mounts.
# include services.sh
unit_names='' container_names=''
for name; do
  case $name in /*) container_names=$container_names${name#/}$IFS ;; *) unit_names=$unit_names$name$IFS ;; esac
done
# shellcheck disable=SC2086 # one name on each line
{
  [ -z "$unit_names" ] ||
    manager show -p Id,ExecStartPre,ExecStart,ExecReload,WorkingDirectory,EnvironmentFiles,FragmentPath,DropInPaths -- $unit_names
  [ -z "$container_names" ] || ask_docker inspect --type container --format '
Id={{.Name}}{{range .Mounts}} {{.Source}}{{end}} {{index .Config.Labels "com.docker.compose.project.config_files"}}
' -- $container_names
} 2>/dev/null | awk -v RS= '{
  count = split($0, words, /[ \n]/)
  for (i = 1; i <= count; i++) if (words[i] ~ /^Id=/) name = substr(words[i], 4)
  count = split($0, words, /[ \n=,:;"]/)
  for (i = 1; i <= count; i++) {
    sub(/^[-!]+/, "", words[i]); sub(/\/+$/, "", words[i])
    if (words[i] ~ /^\/./ && words[i] != name) print name " " words[i]
  }
}'
