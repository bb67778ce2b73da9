# shellcheck shell=sh
# Completes in target/ what Quarkus has built: the launchers, and a class archive for the jar.
set -e
launcher=$PWD/quarkus-app/launcher
mv "$launcher/glomers" glomers
mkdir nodes
if [ -d ../config ]; then
  cp -R ../config/ quarkus-app/config
fi

# A profile is defined by a file of its own, or by keys that begin with %<profile> or %<a>,<b>.
profiles() {
  for file in ../config/application-*.properties classes/application-*.properties; do
    name=${file#*/application-}
    [ ! -e "$file" ] || echo "${name%.properties}"
  done
  for file in ../config/application.properties classes/application.properties; do
    [ ! -e "$file" ] ||
      LC_ALL=C sed -n 's/^[^#!%=]*%\([^.]*\)\.glomers\.challenge[ =:].*/\1/p' "$file" |
      LC_ALL=C tr , '\n' | LC_ALL=C sed '/^$/d'
  done
}
profiles | while IFS= read -r profile; do
  # Quarkus's own profiles are parts only if their files describe a test
  case $profile in
    prod | dev | test) grep -qs part.workload "../config/application-$profile.properties" || continue ;;
  esac
  cp glomers "nodes/$profile"
  if grep -qs '^glomers\.part\.textbook[ =:]' "../config/application-$profile.properties"; then
    mkdir -p textbook
    sed 's/set -- node "[$]name"/& --solution textbook/' glomers >"textbook/$profile"
    chmod +x "textbook/$profile"
  fi
done
if [ -z "$(ls nodes)" ]; then
  echo "There is no part: describe one in config/application-<part>.properties" >&2
  exit 1
fi
chmod +x glomers nodes/*

# Maelstrom may start 25 nodes right after the build, so the build fills the cache if they need it.
provide_archive() (
  set +e
  app=$(CDPATH='' cd -P quarkus-app && pwd)
  no_archive=
  # shellcheck source=src/main/launcher/jdk.sh
  . "$launcher/jdk.sh"
  find_jdk
  # shellcheck source=src/main/launcher/cache.sh
  has_archive "$app" || . "$launcher/cache.sh" 2>/dev/null
  [ -z "$no_archive" ] || echo "Nodes will start slowly, because they have no class archive: $no_archive"
)

if [ -e quarkus-app/quarkus-run.jar ]; then
  cksum <quarkus-app/quarkus-run.jar >"$launcher/checksum"
  trap '[ $? = 0 ] || cat training.log >&2' EXIT
  java=${JAVA_HOME:+$JAVA_HOME/bin/}java
  sh "$launcher/train.sh" "$java" quarkus-app >training.log 2>&1
  provide_archive
else
  rm -r "$launcher" # native
fi
