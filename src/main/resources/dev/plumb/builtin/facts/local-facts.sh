# title: read local facts
# Arguments: their directory. The output has the form of fact-sections.sh.

marker() { printf '\036%s\n' "$1"; }
for fact in "$1"/*.fact; do
  [ -f "$fact" ] || continue
  if [ -x "$fact" ]; then text=$("$fact" 2>/dev/null </dev/null); else text=$(cat -- "$fact"); fi
  status=$?
  marker "local $fact"; printf '%s\n' "$text" | tr -d '\036'
  [ $status = 0 ] || { marker "failed $fact"; echo $status; }
done
exit 0
