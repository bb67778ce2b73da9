package dev.glomers.cli;

import dev.glomers.part.Parts;
import dev.glomers.spec.PartSelector;
import dev.glomers.support.error.UserError;
import java.util.Iterator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the commands share about the positional argument that names a part. */
final class PartArgument implements Iterable<String> {
  /** The help for an argument that may also select all parts. */
  static final String PART_OR_ALL = "A part, such as 3d, or 'all' to run every part in turn.";

  /** Returns the argument, or throws a {@link UserError} that lists the parts if it is missing. */
  static String require(@Nullable String argument) {
    if (argument == null) {
      throw new UserError(
          "missing part: choose one of " + String.join(" ", Parts.find().names()) + ", or all");
    }
    return argument;
  }

  /** Returns the values that shell completion offers. */
  @Override
  public Iterator<String> iterator() {
    return Stream.concat(Parts.find().names().stream(), Stream.of(PartSelector.ALL)).iterator();
  }
}
