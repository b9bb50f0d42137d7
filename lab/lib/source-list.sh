# shellcheck shell=bash
# shellcheck disable=SC2154 # lab/lab sources the other files first
# Reads tests/sources.txt: the names of the hosts from which twins may download.

readonly most_sources=200 largest_source_list=65536

# The entries in lower case, sorted: NAME or *.NAME, either with an optional :PORT. They have no other characters than these need.
source_entries=()
# A sentence for each line that is no entry.
ignored_sources=''

has_sources() {
  ((${#source_entries[@]}))
}

# Another tool may use a file of that name, so what is no entry only stays closed.
read_sources() { # FILE, which need not exist
  [[ -e $1 || -L $1 ]] || return 0
  if [[ ! -f $1 ]]; then
    ignored_sources="$1 is ignored, because it is not a file. It must list one host name on each line."
  elif (($(stat -L -c %s -- "$1") > largest_source_list)); then
    ignored_sources="$1 is ignored, because it is larger than 64 KiB. List only the hosts that twins download from."
  else
    # shellcheck disable=SC2094 # the name is only for messages
    ignored_sources=$(parse_sources "$1" <"$1" 2>&1 >/dev/null)
    # shellcheck disable=SC2094
    mapfile -t source_entries < <(parse_sources "$1" <"$1" 2>/dev/null)
  fi
  if ((${#source_entries[@]} > most_sources)); then
    ignored_sources="$1 is ignored, because it has ${#source_entries[@]} entries, and the limit is $most_sources. One entry such as *.example.com covers all subdomains."
    source_entries=()
  fi
  [[ -z $ignored_sources ]] || complain "$ignored_sources"
}

# Prints the valid entries of standard input. Reports the other lines without their text, which may be any file's.
parse_sources() { # FILE, for messages
  tr '\0' '?' | LC_ALL=C sed $'s/\r$//' | tr '\r' '\n' | file=$1 LC_ALL=C awk '
    function problem(entry,   name, port) {
      if (entry ~ /\//) return "This is a URL or a path. Write only the name of the host, such as downloads.example.com."
      if (entry ~ /[ \t,]/) return "This line has several words. Write one host name on each line, and # before a comment."
      name = entry
      if (sub(/:[^:]*$/, "", name)) port = substr(entry, length(name) + 2); else port = 443
      if (name ~ /(^|\.)[0-9]+$/ || name ~ /^[][0-9a-f]*:/) return "This is an address. Write the name of the host, because the list opens only names."
      if (port !~ /^[1-9][0-9]*$/ || port + 0 > 65535) return "The port must be a number from 1 to 65535, as in registry.example.com:5000."
      sub(/^\*\./, "", name)
      if (name ~ /\*/) return "A * can only stand for the subdomains of a name, as in *.example.com."
      if (name !~ /^[a-z0-9_][a-z0-9_-]*(\.[a-z0-9_][a-z0-9_-]*)*$/ || length(name) > 253)
        return "This is no host name. Write letters, digits, hyphens and dots, as in downloads.example.com, and save the file as UTF-8."
    }
    NR == 1 {sub(/^\357\273\277/, "")}
    {
      sub(/#.*/, ""); sub(/^[ \t]+/, ""); sub(/[ \t]+$/, "")
      if ($0 == "") next
      $0 = tolower($0); sub(/\.$/, ""); sub(/\.:/, ":")
      if ((text = problem($0)) == "") print
      else if (++errors <= 10) print ENVIRON["file"] ":" NR " is ignored. " text > "/dev/stderr"
    }' | LC_ALL=C sort -u
}

# Writes and prints the entries that the base's list lacks.
note_widened_sources() { # FILE COMMIT REVISION
  : >"$shared/widened"
  has_sources || return 0
  local dir
  dir=$(dirname -- "$1")
  printf '%s\n' "${source_entries[@]}" | LC_ALL=C comm -23 - <(
    {
      echo "$2:$(own_git -C "$dir" rev-parse --show-prefix)${1##*/}" | own_git cat-file --batch --follow-symlinks | tail -n +2 |
        head -c "$largest_source_list" | parse_sources "$1"
    } 2>/dev/null || true
  ) >"$shared/widened"
  [[ ! -s $shared/widened ]] || say "the change lets the twins reach sources that $3 does not list: $(paste -sd ' ' "$shared/widened")"
}
