# shellcheck shell=bash
# shellcheck disable=SC2154 # base.sh sets base_dir
# The servers from which the base's package manager downloads, as its own configuration names them.

# Prints "HOST PORT" for each. A source without a port gets 80 and 443, because many redirect from one to the other.
base_package_sources() {
  { apt_source_urls && dnf_source_urls; } |
    sed -nE 's%^(mirror\+)?https?://([^/@]*@)?([A-Za-z0-9][A-Za-z0-9.-]*)(:([0-9]{1,5}))?(/.*)?$%\3 \5%p' |
    awk 'NF == 1 {print $1, 80; print $1, 443} NF == 2 && $2 < 65536' | sort -u
}

# A link in the base would lead to a file of this machine.
files_of_base() { # PATH...
  local root file
  root=$(realpath "$base_dir/root")
  for file; do
    [[ -f $file && $(realpath "$file") == "$root"/* ]] || continue
    tr -d '\r' <"$file"
    printf '\n\n'
  done
}

apt_source_urls() {
  local etc=$base_dir/root/etc/apt url
  {
    files_of_base "$etc/sources.list" "$etc"/sources.list.d/*.list | sed -nE 's/^\s*deb(-src)?\s+(\[[^]]*\]\s*)?(\S+).*/\3/p'
    files_of_base "$etc"/sources.list.d/*.sources | awk '
      /^#/ {next}
      !NF {if (!off) print urls; urls = off = ""; next}
      /^[^ \t]/ {field = tolower($0); sub(/:.*/, "", field); sub(/^[^:]*:/, "")}
      field == "uris" {for (i = 1; i <= NF; i++) urls = urls $i "\n"}
      field == "enabled" && tolower($1) ~ /^(no|false|0|off)$/ {off = 1}'
  } | while read -r url; do
    case $url in
      mirror+file:*) files_of_base "$base_dir/root/${url#*:}" | awk '{print $1}' ;;
      *) echo "$url" ;;
    esac
  done
}

dnf_source_urls() {
  { files_of_base "$base_dir"/root/etc/yum.repos.d/*.repo && echo '[end]'; } | awk '
    /^[#;]/ {next}
    /^\[/ {if (!off) print urls; urls = off = field = ""; next}
    /^[^ \t]/ {field = $0; sub(/[ \t]*=.*/, "", field); sub(/^[^=]*=/, "")}
    field ~ /^(baseurl|mirrorlist|metalink|gpgkey)$/ {gsub(/,/, " "); for (i = 1; i <= NF; i++) urls = urls $i "\n"}
    field == "enabled" && tolower($1) ~ /^(no|false|0|off)$/ {off = 1}'
}
