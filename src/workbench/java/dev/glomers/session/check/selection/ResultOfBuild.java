package dev.glomers.session.check.selection;

import dev.glomers.session.check.ladder.PartResult;
import dev.glomers.session.check.selection.PartStatus.Origin;
import java.util.Optional;

/**
 * A part's result, with the version of the program to which it belongs.
 *
 * @param hash the {@link RememberedPasses#hashOf hash} of that version; empty if it is unknown
 */
record ResultOfBuild(PartResult result, Origin origin, Optional<String> hash) {}
