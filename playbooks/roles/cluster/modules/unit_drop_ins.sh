#!/bin/sh
# usage: SERVICE [VARIABLES [packaged [DAEMON.JSON]]]    VARIABLES is a pattern for the start of the names that the daemon reads as flags
# Prints "PATH sets KEY", "PATH adds NAME", "PATH limits KEY" and "the process has WORD". "because REASON" says why the daemon may need these lines.
case $1 in *.timer) unit=$1 ;; *) unit=$1.service ;; esac
own=/etc/systemd/system/$unit settings=$4
export variables="$2" packaged="$3"
show() { systemctl show --property="$1" --value -- "$unit"; }

# Arguments: the file of the unit, and another one. Most lists only grow, unless a drop-in empties them.
compare() {
  awk '
    function variable(text) {
      if (ENVIRON["variables"] == "" || !match(" " text, "[ \t\"\047](" ENVIRON["variables"] ")[A-Z0-9_]*=[\"\047]? *[^ \"\047]")) return ""
      text = substr(text, RSTART)
      return substr(text, 1, index(text, "=") - 1)
    }
    function look_for_data(file, text) {
      if (" " text ~ /[ \t"\047=](--(data-root|graph|storage-driver|userns-remap|config-file|data-dir|wal-dir|work_dir)|-[gs])[ =]|(DATA|WAL|WORK)_DIR=/ && !data[file]++)
        print "because " file " selects a place for data"
    }
    function read_variables(file, line, found) {
      sub(/^-/, "", file)
      while ((getline line <file) > 0) {
        if (line ~ /^[ \t]*[#;]/) continue
        look_for_data(file, line)
        if (variable(line) != "") found = 1
      }
      close(file)
      return found
    }
    function add(text) { if (!seen[text]++) print FILENAME " " text }
    { sub(/^[ \t]+/, ""); sub(/[ \t\r]+$/, "") }
    /^[#;]/ { next }
    /\\$/ { begun = begun substr($0, 1, length($0) - 1) " "; next }
    { line = begun $0; begun = "" }
    !match(line, /^[A-Za-z0-9_]+[ \t]*=[ \t]*/) { if (NR != FNR) look_for_data(FILENAME, line); next }
    { value = substr(line, RLENGTH + 1); key = line; sub(/[ \t]*=.*/, "", key) }
    NR == FNR { if (key != "Description" && (!ENVIRON["packaged"] || key == "ExecStart")) declared[key]; same[line]; next }
    key ~ /^(ExecStart|Environment|[A-Z0-9_]+)$/ { look_for_data(FILENAME, line) }
    key ~ /^[A-Z0-9_]+$/ {
      if (variable(key "=" value) == key) { add("adds " key); if (gsub(/"/, "", value) % 2) print "because " FILENAME " has a value of several lines" }
      next
    }
    key == "Environment" && variable(value) != "" {
      add("adds " variable(value))
      others = " " value
      gsub("[ \t][\"\047]?(" ENVIRON["variables"] ")[A-Z0-9_]*=", " ", others)
      if (others ~ /[ \t]["\047]?[A-Z_][A-Z0-9_]*=|[ \t]["\047]?[a-z]+_proxy=/) print "because " FILENAME " has other variables in the same line"
    }
    key == "EnvironmentFile" && !(line in same) && read_variables(value) && !(key in declared) { add("adds " key) }
    value != "" && key ~ /^(After|Before|Wants|WantedBy|Documentation|Environment|ExecStartPre|Condition.*)$/ { next }
    !(key in declared) && key ~ /^(CPUQuota|AllowedCPUs|Memory(Max|High|Limit)|IO(Read|Write)(Bandwidth|IOPS)Max)$/ && value != "" && value != "infinity" { add("limits " key) }
    (key in declared) && !(line in same) { add("sets " key) }' "$@"
}

# A process keeps its flags after their file is gone. A restart that is due anyway explains any difference.
compare_process() {
  pid=$(show MainPID) || exit
  [ "$pid" != 0 ] && [ -r "/proc/$pid/environ" ] && [ "$(cat "/run/$unit.outdated" 2>/dev/null)" != "$pid" ] || return 0
  ! LC_ALL=C sha256sum -c "/run/$unit.sha256" 2>/dev/null | grep -q ': FAILED' || return 0
  declared=$(show ExecStart | sed -n '1s/.* argv\[\]=\(.*\) ; ignore_errors=.*/\1/p')
  program=${declared%% *} running=" $(tr '\0' ' ' <"/proc/$pid/cmdline")"
  # shellcheck disable=SC2016 # systemd expands these variables.
  pattern=$(printf '%s \n' "$declared" | sed 's/[][*?\\]/\\&/g; s/ \$[A-Za-z_][A-Za-z0-9_]*/*/g; s/\${[^}]*}/*/g')
  # An interpreter can come first. A wrapper that has become another program proves nothing.
  case $running in *" $program "*)
    # shellcheck disable=SC2254 # It is a pattern.
    case "$program ${running#*" $program "}" in $pattern) ;; *) echo 'the process has other arguments than its unit' ;; esac ;;
  esac
  known=$(show Environment | tr ' ' '\n' | tr -d "\"'" && show EnvironmentFiles | while read -r file _; do cat -- "$file" 2>/dev/null; done)
  for name in $(tr '\0' '\n' <"/proc/$pid/environ" | grep -Eo "^($variables)[A-Z0-9_]*=" | tr -d =); do
    printf '%s\n' "$known" | grep -q "^[[:space:]]*$name=" || echo "the process has $name"
  done
}

others=
if [ -n "$packaged" ]; then
  own=$(show FragmentPath) || exit
  if [ -f "/lib/systemd/system/$unit" ]; then
    own=/lib/systemd/system/$unit others=/etc/systemd/system/$unit
    others="$others $(sed -n 's/^EnvironmentFile=-\{0,1\}//p' "$own")"
  fi
fi
[ -f "$own" ] || exit 0
loaded=$(show DropInPaths) || exit
# Drop-ins that systemd has not loaded yet count too.
# shellcheck disable=SC2086 # systemd separates the paths by spaces.
for file in $(printf '%s\n' $others $loaded "/etc/systemd/system/$unit.d"/*.conf "/run/systemd/system/$unit.d"/*.conf | sort -u); do
  [ ! -f "$file" ] || compare "$own" "$file" || exit
done
# dockerd does not start with a setting that is also on its command line, so a drop-in must take that of the package away.
[ ! -f "$settings" ] || awk 'match($0, /"(hosts|containerd)"[ \t]*:/) { print "because " FILENAME " has a setting that the package has as a flag"; exit }' "$settings" || exit
# The module docker_daemon compares the process of dockerd.
[ -z "$variables" ] || [ -n "$packaged" ] || compare_process
