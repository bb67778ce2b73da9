# shellcheck shell=sh
# train.sh <java> <folder of the jar>: puts an archive of the classes that a start loads beside the jar,
# unless this JDK cannot archive classes from that folder.
set -e
launcher=${0%/*}
java=$1
app=$(CDPATH='' cd -P "$2" && pwd)
list=$app/glomers.classlist
# shellcheck source=src/main/launcher/jdk.sh
. "$launcher/jdk.sh"
find_jdk

# The user's settings are not for this node: it would write to their journals
for variable in $(env | grep -iEo '^(GLOMERS|QUARKUS)_[a-z0-9_]*') JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
  unset "$variable"
done
run() {
  LC_ALL=C.UTF-8 "$java" "@$launcher/jvm.options" -XX:+UseSerialGC "-Ddev.glomers.home=$launcher" \
    -cp "$app/quarkus-run.jar" "$@"
}

# A simulation loads what commands need, and a hub, and nodes that are cut off
run "-XX:DumpLoadedClassList=$list.command" dev.glomers.Main simulate 3d-broadcast \
  --node-count 3 --rate 10 --nemesis partition --shrink 0s </dev/null &

# Our own training run. Quarkus's run only starts and stops: with its archive init_ok takes 1.24
# times the CPU time on 17 and 1.32 times on 25, and without any archive 2.0 and 2.6 times. We train
# the part of which 25 nodes start at once, and must be fast from the first message. Pauses between
# the lines let its timers run too. Its journal stays out of the system's temporary directory.
mkdir -p "$list.tmp"
while read -r line; do
  echo "$line"
  sleep 0.5
done <"$launcher/training.jsonl" |
  run "-Djava.io.tmpdir=$list.tmp" "-XX:DumpLoadedClassList=$list.node" dev.glomers.Main node 3d-broadcast
wait # Whatever its verdict: a broadcast with a bug must be built too
# Each list numbers its classes
sed 's/ id: [0-9]*$//' "$list.node" "$list.command" | awk '!/ source: / && !seen[$0]++' >"$list"

# A complete archive starts faster than a layer over the JDK's own, and is smaller. Linked classes
# are for JDK 25; 17 ignores the option.
run -Xshare:dump "-XX:SharedClassListFile=$list" "-XX:SharedArchiveFile=$app/glomers.jsa" -XX:+AOTClassLinking
rm -r "$list" "$list.node" "$list.command" "$list.tmp"

# JDK 17 silently leaves out the classes of a jar whose path has a space or an accent, so only a
# start can show whether the archive serves them.
if run "-XX:SharedArchiveFile=$app/glomers.jsa" -Xlog:class+load --dry-run dev.glomers.Main |
  grep -q 'glomers.Main source: shared objects file'; then
  touch -r "$app/quarkus-run.jar" "$app/glomers.jsa"
else
  rm -f "$app/glomers.jsa"
fi
# The record comes last, because it also marks the training as complete
record_training "$app"
