# shellcheck shell=sh disable=SC2034,SC2154
# Part of the launcher. A class archive fits one JDK and one path of the jar (on 17, a path without
# spaces and accents), so a package has none, and a build has one only for the JDK that built it. The
# first start without an archive makes one in the user's cache, for a copy of the jar, and this
# script points $app there. If that cannot be done, starts are only slower, and $no_archive says why.
read -r checksum _ <"$launcher/checksum"
cache_root=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
no_archive="the cache directory '$cache_root' is not usable; set XDG_CACHE_HOME to a writable directory"
case $cache_root/ in / | [!/]* | *:* | *!/*) return ;; esac
cache_root=$cache_root/glomers
cache=$cache_root/$checksum

# Succeeds if this JDK has trained in the cache. A training without an archive is not repeated.
find_entry() {
  for entry in "$cache"/*; do
    if has_archive "$entry"; then
      app=$entry no_archive=
      return
    elif is_trained "$entry" && [ ! -e "$entry/glomers.jsa" ]; then
      no_archive="this JDK cannot archive classes in $cache_root; use JDK 25, or set XDG_CACHE_HOME"
      no_archive="$no_archive to a directory whose path has no spaces or accents"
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
  # A replaced build that is started again has lost its archive
  rm "$cache/replaced" && rm -rf "$entry"
  mkdir -p "$cache" && mkdir "$entry"
} 2>/dev/null

# Each build has another checksum, so the cache would otherwise grow with every build of a project.
# A command such as check --watch may still need the jar of a replaced build, which stays for a day.
remove_earlier_builds() {
  for origin in "$cache_root"/*/origin; do
    build=${origin%/*}
    if [ "$build" != "$cache" ] && [ -e "$origin" ] && [ "$(cat "$origin")" = "$app" ]; then
      rm -f "$build"/*/glomers.jdk "$build"/*/glomers.jsa
      [ -e "$build/replaced" ] || touch "$build/replaced"
      [ -z "$(find "$build/replaced" -mtime +0)" ] || rm -rf "$build"
    fi
  done
}

fill_entry() (
  trap 'rm -rf "$entry"; exit' HUP INT TERM
  remove_earlier_builds
  printf '%s\n' "$app" >"$cache/origin"
  cp "$app/quarkus-run.jar" "$entry" && sh "$launcher/train.sh" "$java" "$entry" >"$entry/training.log" 2>&1
)

find_entry && return
if claim_entry; then
  if [ "$1" = node ]; then
    # A node must answer at once, and nothing else may hold its pipes
    (exec </dev/null >/dev/null 2>&1; fill_entry &)
  else
    echo "glomers: preparing quick starts, once, in $cache" >&2
    fill_entry </dev/null && find_entry && return
  fi
fi
if [ -d "$entry" ]; then
  no_archive="its training has not finished; see $entry/training.log"
fi
