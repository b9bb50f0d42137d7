# runs after builtin/file/host-tree-copy.sh
# Runs within a step that learns only on the host which entries of a tree it replaces, before the merge.
# "$PLUMB_SAVE" is the command line of save-before.sh. Its status decides whether the step goes on.

# Saves the paths of its input. Each line has the flags of save-before.sh, and a path below the working directory.
save_entries() {
  here
  # The first call of the request has reported such a path.
  case $work_dir in *[[:cntrl:]]*) return 0 ;; esac
  TOP=${work_dir%/} awk '{ print ENVIRON["PLUMB_SAVE_FLAGS"] $1 ENVIRON["TOP"] substr($0, length($1) + 3) }' |
    tr '\n' '\0' | xargs -0 -r sh -c "exec $PLUMB_SAVE \"\$@\" </dev/null" save
}

staged_names() ( cd -P /proc/self/fd/4 && find . -mindepth 1 '(' -name '*[[:cntrl:]]*' -prune -o -print0 ')' )

# Prints a line for the type, mode and owner of each named entry that exists, and one for the content of each file.
describe_entries() {
  xargs -0 -r sh -c 'find "$@" -prune -exec stat -c "%f:%u:%g %n" -- {} + -type f -exec sha256sum -- {} +' describe
} 2>/dev/null

# Saves what a merge of the directory /proc/self/fd/4 would change in the working directory. A file that keeps its content
# needs no copy. A mode begins with 4 for a directory, and with 8 for a file. sha256sum escapes a name with a backslash.
save_replaced() {
  if [ -z "$(find . -mindepth 1 -maxdepth 1 ! -name '.plumb-*' | head -n 1)" ]; then echo 'vcft .' | save_entries; return; fi
  {
    staged_names | describe_entries
    # A file with the same content loses these.
    {
      staged_names | xargs -0 -r getcap | sed 's/ \(= \)\{0,1\}cap_.*//; s/^/lost /'
      staged_names | xargs -0 -r getfacl -spP -- | sed -n 's/^# file:/lost/p'
    } 2>/dev/null
    echo
    # No log can have a name with a control character. The last line gives it a gap for that, and for any failure.
    staged_names | (cd -P /proc/self/fd/4 && describe_entries && [ -z "$(find . -name '*[[:cntrl:]]*' | head -n 1)" ]) ||
      printf '8000: ./\t\n'
  } | awk '
    $0 == "" { is_staged = 1; next }
    /^\\/ { next }
    { name = substr($0, index($0, " ./") + 1) }
    !is_staged { present[name]; same[$0]; if ($1 == "lost") differs[name]; next }
    !/^....:/ { if (!($0 in same)) flags[name] = "lxc"; next }
    !(name in present) {
      parent = name; sub(/\/[^\/]*$/, "", parent)
      if (parent == "." || parent in present) print "ct " name
      next
    }
    { names[++count] = name }
    /^4/ { if (!($0 in same) || name in differs) flags[name] = "xf"; next }
    !/^8/ || index(name, "\\") { flags[name] = "lxc"; next }
    !(name in flags) && (!($0 in same) || name in differs) { flags[name] = "x" }
    END { for (i = 1; i <= count; i++) if (names[i] in flags) print flags[names[i]] " " names[i] }
  ' | save_entries
}
save_replaced || exit

# A copy within the host, which defines "own", also gives its owner to what the source lacks.
[ "$(command -v own)" != own ] || [ -z "$owner$group" ] ||
  find . -mindepth 1 '(' -name '.plumb-*' -o -name '*[[:cntrl:]]*' ')' -prune -o '(' ${owner:+! -user "$owner" -o} ${group:+! -group "$group" -o} -name '' ')' -print |
  sed 's/^/x /' | save_entries || exit
