# Writes the version's text: the given version and the commit. Where no commit describes the
# sources, as in an image or after an edit, their digest tells two builds apart. The second argument
# is the directory of the classes.
digest() {
  grep -r '' config src/main src/workbench | LC_ALL=C sort | cksum | cut -d ' ' -f 1
}
if ! commit=$([ -e .git ] && git describe --always); then
  commit="sources $(digest)"
elif [ -n "$(git status --porcelain)" ]; then
  commit="$commit-changed-$(digest)"
fi
echo "$1 ($commit)" >"$2/dev/glomers/support/installation/version.txt"
