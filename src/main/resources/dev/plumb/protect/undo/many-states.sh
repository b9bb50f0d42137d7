# Describes many paths with a few processes.

# are_plain PATH...: whether none has an access control list, capabilities or a label.
are_plain() { [ ! -e /sys/fs/selinux/enforce ] && [ -z "$(getfacl -scnEP -- "$@"; getcap "$@")" ]; } 2>/dev/null

# What extended prints for a plain entry without attributes of chattr.
plain='X |,||'

# flags_of PATH...: amends that line for plain entries.
flags_of() {
  lsattr -d -- "$@" 2>/dev/null | while IFS= read -r line; do printf 'P %s\nX %s|,||\n' "${line#* }" "${line%% *}" || exit; done
}
