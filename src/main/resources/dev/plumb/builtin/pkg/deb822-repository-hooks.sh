# apt reads the kind of a keyring from its name, so a key in ASCII armor is decoded.

fill() {
  temporary || exit 1
  k=$_tmp/key
  if command -v curl >/dev/null; then curl -fsSL -o "$k" -- "$source"; else wget -qO "$k" -- "$source"; fi || exit 1
  if grep -q '^-----BEGIN PGP' "$k"; then
    tr -d '\r' <"$k" | sed -n '/^$/,/^[=-]/{/^[^=-]/p}' | base64 -d
  else
    cat -- "$k"
  fi
}
received() { [ -s "$t" ] || no "there is no key at $source"; }
