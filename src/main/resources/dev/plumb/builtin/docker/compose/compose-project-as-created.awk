# Turns the configuration into the one that "up" takes its hashes of, which "config --hash" does
# not: it has the variables of env_file, and containers in place of the services whose namespaces
# or volumes are shared. With "alone", it lacks the dependencies, as after --no-deps.

BEGIN {
  n = split(ENVIRON["CONTAINERS"], lines, "\n")
  for (i = n; i > 0; i--) { split(lines[i], w, " "); id[w[2]] = w[3] }
}
/^  "/ { services = $1 == "\"services\":" }
services && /^      "/ { key = $1 }
services && /^      "(network_mode|ipc|pid)": "service:/ {
  split($2, w, /[:"]/)
  if (w[3] in id) sub(/"service:[^"]*"/, "\"container:" id[w[3]] "\"")
}
services && key == "\"volumes_from\":" && /^        "/ {
  split($1, w, /[:"]/)
  sub(/"[^"]*"/, "\"" (w[2] == "container" ? w[3] : id[w[2]]) "\"")
}
services && alone && key == "\"depends_on\":" && /^        / { next }
{ print }
