# apt reads the kind of a keyring from its name, so a key in ASCII armor is decoded.

# runs after host/files/placement-functions.sh
fill() {
  temporary || exit 1
  key=$_tmp/key
  if command -v curl >/dev/null; then curl -fsSL -o "$key" -- "$source"; else wget -qO "$key" -- "$source"; fi || exit 1
  if grep -q '^-----BEGIN PGP' "$key"; then
    tr -d '\r' <"$key" | sed -n '/^$/,/^[=-]/{/^[^=-]/p}' | base64 -d
  else
    cat -- "$key"
  fi
}
received() { [ -s "$staged_file" ] || no "there is no key at $source"; }
