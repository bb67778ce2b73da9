# shellcheck shell=sh disable=SC2154,SC3013
# Part of the launcher. A class archive fits only the JDK that made it, so these functions identify
# the JDK behind $java and record it beside the archive.

# Sets $jdk_java to the java executable inside the JDK that $java starts. If $java is a shim that
# has no JDK, this function fails and leaves the shim's output in $shim_output.
find_jdk() {
  jdk_java=$(command -v "$java")
  while [ -L "$jdk_java" ]; do
    link=$(readlink "$jdk_java")
    case $link in /*) jdk_java=$link ;; *) jdk_java=${jdk_java%/*}/$link ;; esac
  done
  [ -e "${jdk_java%/*}/../release" ] && return

  # A shim (macOS's /usr/bin/java, asdf, mise) chooses a JDK on each call. With this variable, java
  # prints the path of its JVM library; with -fullversion, it exits before it starts that JVM.
  shim_output=$(_JAVA_LAUNCHER_DEBUG=1 "$java" -fullversion 2>&1 </dev/null) || return
  case $shim_output in
    *"JVM path is "*/libjvm.*)
      jdk_java=${shim_output#*JVM path is }
      jdk_java=${jdk_java%%/libjvm.*}/../../bin/java
      ;;
  esac
}

# record_jdk <folder of an archive>: writes the path of $jdk_java to a file that has the same
# modification time as $jdk_java. The time reveals a JDK that was upgraded in place.
record_jdk() {
  printf '%s\n' "$jdk_java" >"$1/glomers.jdk" && touch -r "$jdk_java" "$1/glomers.jdk"
}

# has_archive <folder>: succeeds if the folder holds the jar and an archive that this JDK made.
# Every node's start calls this function, so it starts no process.
has_archive() {
  [ -e "$1/quarkus-run.jar" ] && [ -e "$1/glomers.jsa" ] && [ -e "$1/glomers.jdk" ] &&
    read -r recorded_java <"$1/glomers.jdk" && [ "$recorded_java" -ef "$jdk_java" ] &&
    [ ! "$1/glomers.jdk" -nt "$jdk_java" ] && [ ! "$1/glomers.jdk" -ot "$jdk_java" ]
}
