# header NAME: prints the value of a header of the last response in "$headers". NAME is in lower case.
header() {
  printf '%s\n' "$headers" | awk -v name="$1:" '
    { sub(/\r$/, ""); sub(/^ +/, "") }
    /^HTTP\// { value = "" }
    tolower($1) == name { sub(/^[^:]*: */, ""); value = $0 }
    END { print value }'
}

# response_name DEFAULT: prints the file name in Content-Disposition, or else DEFAULT. If DEFAULT has no
# extension, as in .../latest, the name that a redirect leads to is preferred. A server cannot choose a hidden name.
response_name() {
  name=$(header content-disposition | sed -n 's/.*[Ff]ilename="\([^"]*\)".*/\1/p; t
    s/.*[Ff]ilename=\([^; ]*\).*/\1/p; t
    s/.*[Ff]ilename\*=[^;]*[^;[:alnum:]%._+~-]\([[:alnum:]%._+~-]*\).*/\1/p')
  if [ -z "$name" ] && [ "${1#*.}" = "$1" ]; then
    name=$(printf '%s\n' "$headers" | sed -n 's/^ *[Ll]ocation: *\([^?#[:space:]]*\).*/\1/p' | tail -n 1 | sed -n 's|.*/\([^/]*\.[^/]*\)$|\1|p')
  fi
  name=${name##*/}
  case $name in '' | .* | *[[:cntrl:]]*) name=$1 ;; esac
  printf '%s\n' "$name"
}
