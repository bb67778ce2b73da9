/**
 * Guesses which program of a project solves which part. {@link dev.glomers.check.guess.Guess} takes
 * a directory, and returns the candidates for each part. It applies these rules in order:
 *
 * <ol>
 *   <li><b>Nodes.</b> A program is a Go main package, a Cargo binary, a Java or Kotlin file with a
 *       main method, or an executable script that is not for a shell. Tests, build output and
 *       Maelstrom's demos do not count. A program is a <em>node</em> if its source shows
 *       Maelstrom's protocol, or if it only calls a library that does. Only nodes ever run.
 *   <li><b>The user's keys.</b> A key in an edited {@code glomers.properties} decides its parts. It
 *       also decides the challenge's later parts, unless the path of a node names such a part.
 *   <li><b>Challenge by path.</b> A node belongs to the challenge that its path names, by a word
 *       (echo, unique or ids, broadcast, counter, kafka or log, txn) or by a number (3b, task-3).
 *       Another workload, such as pn-counter, names none. A node that fails and answers only a
 *       challenge without a node is misnamed, and moves to that challenge.
 *   <li><b>Challenge by probe.</b> If a challenge's first part is still open, the nodes get a
 *       <em>probe</em>, which is a short run with the requests of each challenge. The challenge
 *       takes the nodes that answer it, and prefers those whose paths name no other challenge. If
 *       none answers, it takes those that attempt it. A node that answers nothing is dropped if a
 *       script imports it, or if its path has a word such as template or tool.
 *   <li><b>Part.</b> A node takes the parts whose letters its path has (3b, 6bc), or else the parts
 *       whose titles share the most words with its path (single, multi, fault tolerant, efficient,
 *       uncommitted, committed). With neither, it takes the first part. Paths that differ only by a
 *       counter take these parts in order. If several nodes want a part, the better match wins,
 *       then Go or Rust, then the path with fewer words, and then the alphabetical order.
 *   <li><b>Borrowing.</b> A part without a node borrows the program of the nearest earlier part of
 *       its challenge, or else of the nearest later part. The first part that remains open gets a
 *       node that could not be probed, so that its test shows the cause.
 *   <li><b>Dry run.</b> A guessed script first starts in a copy of the project. If it changes the
 *       user's files and does not answer {@code init}, it never runs in the project itself.
 *   <li><b>Rivals.</b> The challenge's other nodes whose paths fit a guessed part as well are
 *       <em>rivals</em>, and are tested too. If their exit statuses differ, there is no verdict.
 *   <li><b>Record.</b> The guesses go into {@code glomers.properties}, unless the user has edited
 *       it. They are never read back, so no guess depends on an earlier check. The exception is a
 *       program that a command line has named in a project without nodes.
 * </ol>
 */
package dev.glomers.check.guess;
