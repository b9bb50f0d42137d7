# shellcheck shell=bash
# Keeps the digests of the Java files that have passed a checker. All checkouts of a user share them.

# Calls FUNCTION with the files that have not passed yet, or with all. Another pom.xml, JDK or SCRIPT starts a new list.
check_java_files() { # SCRIPT FUNCTION [--all]
  local directory=${XDG_CACHE_HOME:-$HOME/.cache}/plumb-ci/passed passed known pending batch first size=600 status=0
  passed=$directory/${1##*/}-$(cat "$1" pom.xml "$JAVA_HOME/release" | sha256sum | cut -c1-16)
  mkdir -p "$directory"
  touch "$passed"
  find "$directory" -type f -mtime +30 -delete
  case ${3-} in
    '') known=$passed ;;
    --all) known=/dev/null ;;
    *) echo "usage: $1 [--all]" >&2 && return 5 ;;
  esac
  mapfile -t pending < <(find src/main/java src/test/java -name '*.java' -exec sha256sum {} + | grep -vxFf "$known" | sort -k2)
  echo "Files to check: ${#pending[@]}"
  # In batches, so that one finding does not make the next run repeat everything.
  for ((first = 0; first < ${#pending[@]}; first += size)); do
    batch=("${pending[@]:first:size}")
    if "$2" "${batch[@]#*  }"; then
      # A file may have been edited during the check.
      sha256sum "${batch[@]#*  }" | grep -xFf <(printf '%s\n' "${batch[@]}") >>"$passed" || true
    else
      status=1
    fi
  done
  return $status
}
