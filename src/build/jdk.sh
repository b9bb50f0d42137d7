# shellcheck shell=bash

# Prints the directory of a JDK 25 or newer, from the places where the launcher looks; fails if there is none.
find_jdk() {
  local jdk version on_path
  on_path=$(readlink -f "$(command -v java)" 2>/dev/null) || :
  for jdk in "${JAVA_HOME:-}" "${on_path%/bin/java}" /usr/lib/jvm/* /opt/* /opt/java/* "${HOME:-}"/.sdkman/candidates/java/* \
    "${HOME:-}"/.jdks/* "${XDG_DATA_HOME:-${HOME-}/.local/share}/plumb/jdk/lib/jvm" /Library/Java/JavaVirtualMachines/*/Contents/Home \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
    /home/linuxbrew/.linuxbrew/opt/openjdk*/libexec; do
    [[ -x $jdk/bin/javac && -r $jdk/release ]] || continue
    version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$jdk/release")
    if ((version >= 25)); then
      echo "$jdk"
      return
    fi
  done
  return 1
}

use_new_maven() {
  local bin
  bin=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/bin
  [[ $PATH == "$bin":* ]] || export PATH=$bin:$PATH
}

# A build ends before the optimizing compiler or a concurrent garbage collector pays off.
use_short_lived_maven() {
  use_new_maven
  # A JVM does not start with two collectors.
  [[ "${MAVEN_OPTS-} ${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-}" == *+Use*GC* ]] || MAVEN_OPTS="-XX:+UseSerialGC ${MAVEN_OPTS-}"
  export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m ${MAVEN_OPTS-}"
}
