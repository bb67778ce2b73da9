/**
 * Guesses which program solves which part. {@link dev.glomers.check.guess.Guess} takes a project's
 * directory, and returns each part's candidates: a <em>pick</em> and its <em>rivals</em>.
 *
 * <ol>
 *   <li><b>Programs</b> are Go main packages, Cargo binaries, Java or Kotlin files with a main
 *       method, and executable scripts with a {@code #!} line that names no shell. Among scripts,
 *       one that is named for a part counts even without its executable bit. Tests, build output,
 *       Maelstrom's demos, nested repositories, stray Go files outside a module, and an instance
 *       method {@code main} that another file calls do not count. A program is dropped unless its
 *       source has a word such as {@code echo_ok}, or imports Maelstrom's library. The project's
 *       own library counts as the source of a short or an only program, and of one with a name like
 *       cmd/echo.
 *   <li><b>The user's keys</b> in an edited {@code glomers.properties} win. A key such as {@code
 *       3b.go} also covers each later part of its challenge that no program's path names.
 *   <li><b>A path names a challenge</b> by a word (echo, unique, ids, broadcast, counter, kafka,
 *       log, txn, transaction) or a number (3b, task-3, the directory 03). A path with pn-counter,
 *       g-set, list-append, datomic or only lin-kv names that workload's part, and no challenge.
 *   <li><b>A path names a part</b> by its letter (3b, 6bc, txn_c; there are no ranges), or else by
 *       the most words that only some titles have (single, multi, fault tolerant, efficient, read
 *       uncommitted, read committed). A path that names no part asks for the first part. Paths that
 *       differ only by a number, such as efficient-1 and efficient-2, take their parts in order.
 *   <li><b>The pick</b> is the program that asks for the part with a letter, else with the most
 *       title words. Ties go to Go or Rust, then to fewer words, and then to the order of rule 1
 *       and of the paths. A script yields to an importer that is named for the script's part.
 *   <li><b>Probes</b> help a challenge whose first part has no pick. A probe is a short run with
 *       the requests of each challenge. The programs that give this challenge's typical reply then
 *       compete under rules 4 and 5, at first without those that are named for another challenge.
 *       If no program gives it, those compete that crash on its requests or mention them, though
 *       not in a shared library. A silent program is dropped if a script imports it, or if it is
 *       named only as a template or a tool. All probes and dry runs share a time limit.
 *   <li><b>A part without a pick borrows</b> that of the nearest earlier part of its challenge, or
 *       else of the nearest later part. Without the user's keys, the first part that still has none
 *       gets a program whose probe has failed, so that the part's test shows the cause. If that
 *       program fails, the others of its kind are its rivals.
 *   <li><b>Rivals</b> are the challenge's programs that are no pick of any of its parts. If the
 *       pick's path names the part, a rival's path must name it too. If not, a rival's path must
 *       name no part, or the same part as the pick's. A program whose path names no challenge
 *       counts if its source mentions the challenge's requests. If a borrowed pick fails, the picks
 *       of later parts are rivals too. A program that answers nothing is no rival unless its code
 *       reads stdin. The part has a verdict only if all tests give the same exit status.
 *   <li><b>A pick that fails</b>, and a rival that disagrees, get a probe too. If such a program
 *       answers only a challenge that has no program, it is misnamed, and moves to that challenge.
 *   <li><b>Skipped programs</b> never run. If a pick does not solve its part, the report names
 *       those whose path fits the part, and whose source or own name shows the challenge, and the
 *       shell scripts that may wrap the pick.
 *   <li><b>A script has a dry run</b> in a copy of the project before it first runs. If it changes
 *       files there without answering {@code init}, it does not run until the user names it.
 *   <li><b>Picks without rivals are saved</b> in {@code glomers.properties}, but count only once
 *       the user has edited that file. A project without programs remembers one that a command line
 *       has named.
 * </ol>
 */
package dev.glomers.check.guess;
