# shellcheck shell=sh disable=SC2154,SC3013
# Part of the launcher. A class archive fits only the JDK and the jar with which it was made, so
# these functions identify the JDK behind $java, and record both beside the archive.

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

have_same_time() {
  [ ! "$1" -nt "$2" ] && [ ! "$1" -ot "$2" ]
}

# record_training <folder of the jar>: writes the paths of $jdk_java and of the jar to a file that has
# the same modification time as $jdk_java. The time reveals a JDK that was upgraded in place.
record_training() {
  printf '%s\n' "$jdk_java" "$1/quarkus-run.jar" >"$1/glomers.jdk" && touch -r "$jdk_java" "$1/glomers.jdk"
}

# is_trained <folder>: succeeds if train.sh has finished in this very folder, with this JDK.
# Every node's start calls these functions, so they start no process.
is_trained() {
  [ -e "$1/glomers.jdk" ] && { read -r recorded_java && read -r recorded_jar; } <"$1/glomers.jdk" &&
    [ "$recorded_jar" -ef "$1/quarkus-run.jar" ] &&
    [ "$recorded_java" -ef "$jdk_java" ] && have_same_time "$1/glomers.jdk" "$jdk_java"
}

# has_archive <folder>: succeeds if the folder holds an archive that serves the classes of its jar.
# train.sh keeps only such an archive, and gives it the modification time of the jar.
has_archive() {
  is_trained "$1" && [ -e "$1/glomers.jsa" ] && have_same_time "$1/glomers.jsa" "$1/quarkus-run.jar"
}
