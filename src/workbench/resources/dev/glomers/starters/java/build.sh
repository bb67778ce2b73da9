#!/bin/sh
# Builds the same classes as ./mvnw compile, but faster: Maven runs only after pom.xml has changed.
set -e
cd "$(dirname "$0")"
bin=${JAVA_HOME:+$JAVA_HOME/bin/}
lib=$(pwd -P)/target/lib

if ! cmp -s pom.xml "$lib/pom.xml"; then
  rm -rf "$lib"
  ./mvnw --quiet initialize
  cp pom.xml "$lib"
fi

# The Java release is the number in the property maven.compiler.release of pom.xml, or else 17.
# Comments, profiles, plugins' settings and references to other properties do not count.
release=$(LC_ALL=C tr -s '[:space:]' ' ' <pom.xml | LC_ALL=C sed -En \
  -e 's#<!--(-?[^-])*-->##g' \
  -e 's#<profiles>.*</profiles>##' \
  -e 's#.*<maven\.compiler\.release> *([0-9]+) *<.*#\1#p')

# A new directory has no class of a source file that has been renamed or deleted.
classes=$(mktemp -d target/classes.XXXXXX)
trap 'rm -rf "$classes"' EXIT
find src/main/java -name '*.java' -exec "${bin}javac" \
  -J-XX:TieredStopAtLevel=1 -proc:none -encoding UTF-8 -g --release "${release:-17}" \
  -cp "$lib/*" -d "$classes" {} +
rm -rf target/classes
mv "$classes" target/classes

# A node starts much faster from an archive of the library classes that it loads. The archive is
# optional, and fits only this JDK and this directory: delete target if either changes.
if [ ! -f "$lib/classes.txt" ]; then
  printf '{"src": "c0", "body": {"type": "init", "msg_id": 1, "node_id": "n0", "node_ids": []}}\n' |
    ./run.sh -XX:DumpLoadedClassList="$lib/classes.txt" glomers.Echo >/dev/null 2>&1 || true
  "${bin}java" -Xshare:dump -XX:SharedClassListFile="$lib/classes.txt" \
    -XX:SharedArchiveFile="$lib/classes.jsa" -cp "$lib/*" >/dev/null 2>&1 || true
fi
