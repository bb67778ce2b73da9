# Writes the version's text: the given version and the commit, or without a repository, as in an
# image, a digest of the sources.
commit=$([ -e .git ] && git describe --always --dirty=-changed) ||
  commit="sources $(grep -r '' config src/main | LC_ALL=C sort | cksum | cut -d ' ' -f 1)"
echo "$1 ($commit)" >target/classes/dev/glomers/support/installation/version.txt
