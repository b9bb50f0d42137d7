# title: test the sources of what the host lacks
# Prints a line for each source that fails: its kind and name, a tab, and the error.

# include remote/cleanup.sh
# include host/net/proxy.sh
# include preflight-answers.sh
# include preflight-registry.sh
report() { printf '%s\t%s\n' "$1" "$(printf %s "${2:-no answer}" | tr -s '\n\t ' ' ')"; }

# apt itself knows its mirrors, proxies and logins. It gets only the release files, runs no hooks, and keeps nothing.
updates() {
  command -v apt-get >/dev/null && temporary && chmod 755 "$_tmp" && mkdir -p "$_tmp/lists/partial" || return 0
  printf '#clear %s;\n' Acquire::IndexTargets APT::Update::Pre-Invoke APT::Update::Post-Invoke \
    APT::Update::Post-Invoke-Success APT::Update::Post-Invoke-Stats >"$_tmp/apt.conf" || return 0
  said=$(LC_ALL=C LANGUAGE='' timeout 180 apt-get -qq -c "$_tmp/apt.conf" -o "Dir::State::Lists=$_tmp/lists" -o "Dir::Cache=$_tmp" \
    -o APT::Update::Error-Mode=any -o Acquire::Retries=1 -o Acquire::http::Timeout=20 update 2>&1 </dev/null) ||
    report 'apt -' "$(printf '%s\n' "$said" | sed -n 's/^E: //p' | head -n 1)"
}

# A build has the proxies of docker's client, and not those of the login.
input() {
  case $1 in
    /*) [ -e "$1" ] || report "input $1" 'cannot be read: it does not exist'; return ;;
  esac
  ! has_docker_file '"proxies"' || return
  said=$(export no_proxy='*'; answers "$1" 2>&1) || { report "input $1" "cannot be read: ${said:-no answer}"; return; }
  [ -n "$2" ] && page=$(curl -fsL --noproxy '*' --max-time 30 --url "$1" 2>/dev/null) || return
  case $page in *"$2"*) ;; *) report "input $1" "does not list $2" ;; esac
}

# Keeps nothing. A transfer that fails shows nothing about the file.
digest() {
  sum=$({ { curl -fsL --connect-timeout 10 --max-time 120 --url "$1" || echo failed >&3; } | "${2%%:*}sum"; } 3>&1 2>/dev/null) || return
  case $sum in
    *failed* | "${2#*:} "*) ;;
    *) report "digest $1" "has the digest ${2%%:*}:${sum%% *}, but must have $2" ;;
  esac
}

silent=
while [ $# -gt 0 ]; do
  case $1 in
    apt) updates; shift ;;
    url) said=$(answers "$2" 2>&1) || report "url $2" "$said"; shift 2 ;;
    digest) digest "$2" "$3"; shift 3 ;;
    input) input "$2" "$3"; shift 3 ;;
    image)
      # One timeout for each registry is enough.
      case "$silent " in *" $3 "*) ;; *)
        said=$(pullable "$3" "$4" "$5") || { [ $? != 2 ] || silent="$silent $3"; report "image $2" "$said"; } ;;
      esac
      shift 5 ;;
  esac
done
exit 0
