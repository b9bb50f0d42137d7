make() {
  # shellcheck disable=SC2086 # PLUMB_EMPTY has no word or two
  openssl req -new "-$PLUMB_DIGEST" -key "$PLUMB_KEY" -passin stdin $PLUMB_EMPTY -config /proc/self/fd/3 3<<END
$PLUMB_CONFIGURATION
END
}
show() { openssl req -noout -text | sed '/^    Signature Algorithm/,$d' | in_order; }

# With PLUMB_ANY_ORDER, the order of the extensions and within their lists does not count; with "all", nor does the subject's.
in_order() {
  [ "$PLUMB_ANY_ORDER" ] || { cat; return; }
  awk -v any="$PLUMB_ANY_ORDER" '
    function items(of, n, i, item) { n = split($0, item, ", "); for (i = 1; i <= n; i++) print of, item[i] }
    any == "all" && sub(/^ *Subject: */, "") { items("subject"); next }
    /^ *(X509v3 |TLS Feature|Permitted:|Excluded:)/ { section = $0; line = 0; print; next }
    section ~ /Alternative Name|Extended Key|Permitted|Excluded/ { sub(/^ */, ""); items(section); next }
    { print section, ++line, $0 }' | sort
}
