# shellcheck shell=sh
# unchecked.sh <whether this build runs Error Prone>: Maven compiles only after a change, so a build
# with checks must first remove the classes that one without has left.
if [ "$1" = false ]; then
  mkdir -p target && touch target/unchecked
elif [ -e target/unchecked ]; then
  rm -rf target/classes target/test-classes target/generated-test-sources target/unchecked
fi
