#!/bin/sh
# Runs a main class as a node, from any working directory: ./run.sh glomers.Echo
# The options shorten the JVM's start, because parts 3d and 3e start 25 nodes at once. They also
# move the JVM's warnings from stdout to stderr.
target=$(cd "$(dirname "$0")" && pwd -P)/target
# A JVM refuses two garbage collectors, so a collector that the environment names wins.
collector=-XX:+UseSerialGC
case "$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS" in *-XX:+Use*GC*) collector= ;; esac
exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" \
  -XX:TieredStopAtLevel=1 ${collector:+"$collector"} -XX:-UsePerfData \
  -Xshare:auto -XX:SharedArchiveFile="$target/lib/classes.jsa" \
  -Xlog:disable -Xlog:all=warning:stderr \
  -cp "$target/lib/*:$target/classes" "$@"
