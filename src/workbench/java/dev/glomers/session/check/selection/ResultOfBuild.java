package dev.glomers.session.check.selection;

import dev.glomers.session.check.ladder.PartResult;
import dev.glomers.session.check.selection.PartStatus.Origin;
import java.util.Optional;

/**
 * A part's result, with the build of the program to which it belongs.
 *
 * @param buildHash covers the compiler's output and the program's arguments; empty if unknown
 */
record ResultOfBuild(PartResult result, Origin origin, Optional<String> buildHash) {}
