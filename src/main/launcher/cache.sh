# shellcheck shell=sh disable=SC2154
# Part of the launcher. A class archive fits one JDK and one path of the jar (on 17, a path without
# blanks), so a package has none, and a build has one only for the JDK that built it. The first start
# without an archive makes one in the user's cache, for a copy of the jar, and this script points
# $app there. If that cannot be done, starts are only slower.
read -r checksum _ <"$launcher/checksum"
cache=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
case $cache/ in / | [!/]* | *:* | *!/*) return ;; esac
cache=$cache/glomers/$checksum

find_entry() {
  for entry in "$cache"/*; do
    if has_archive "$entry"; then
      app=$entry
      return
    fi
  done
  return 1
}

# Of all who start at once, the one who creates the folder fills it
claim_entry() {
  # shellcheck disable=SC2012
  entry=$cache/$(ls -iLn "$jdk_java" | cksum | cut -d ' ' -f 1)
  # What a killed start has left
  find "$entry" -prune -mmin +5 -exec rm -rf {} +
  mkdir -p "$cache" && mkdir "$entry"
} 2>/dev/null

fill_entry() (
  trap 'rm -rf "$entry"; exit' HUP INT TERM
  cp "$app/quarkus-run.jar" "$entry" && sh "$launcher/train.sh" "$java" "$entry" >"$entry/training.log" 2>&1
)

if ! find_entry && claim_entry; then
  if [ "$1" = node ]; then
    # A node must answer at once, and nothing else may hold its pipes
    (exec </dev/null >/dev/null 2>&1; fill_entry &)
  else
    echo "glomers: preparing quick starts, once, in $cache" >&2
    fill_entry </dev/null && find_entry
  fi
fi
