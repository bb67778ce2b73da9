#!/bin/sh
# Runs a main class as a node, from any working directory: ./run.sh glomers.Echo
# The options shorten the JVM's start, because parts 3d and 3e start 25 nodes at once. They also
# move the JVM's warnings from stdout to stderr.
target=$(cd "$(dirname "$0")" && pwd -P)/target
exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" \
  -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData \
  -Xshare:auto -XX:SharedArchiveFile="$target/lib/classes.jsa" \
  -Xlog:disable -Xlog:all=warning:stderr \
  -cp "$target/lib/*:$target/classes" "$@"
