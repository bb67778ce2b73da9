package dev.glomers.check.selection;

import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.selection.PartStatus.Origin;
import java.util.Optional;

/**
 * A part's result, with the version of the program to which it belongs.
 *
 * @param inputs identifies that version; empty if it is unknown, or if the part has not passed
 */
record ResultOfBuild(PartResult result, Origin origin, Optional<InputHashes> inputs) {}
