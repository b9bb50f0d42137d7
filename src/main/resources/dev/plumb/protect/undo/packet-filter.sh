# Defines "filter_rules PROGRAM", which prints the rules of nft, iptables or ip6tables that can block a login.
# A program that is missing has no rules.
filter_rules() {
  command -v "$1" >/dev/null || return 0
  if [ "$1" = nft ]; then
    rules=$(nft -s list ruleset) || return
    # nft cannot load all that iptables has stored in its tables.
    printf '%s\n' "$rules" | awk '/^table / { text = ""; hook = 0; foreign = 0; family = $2 }
      { text = text $0 "\n" }
      / hook (input|output) / { hook = 1 }
      /^\tchain (INPUT|OUTPUT) / && family != "inet" { foreign = 1 }
      /^}/ && hook && !foreign { printf "%s", text }'
  else
    rules=$("$1-save") || return
    printf '%s\n' "$rules" | sed -n '/^\*filter/,/^COMMIT/{s/ \[[0-9:]*\]$/ [0:0]/;p;}'
  fi
}
