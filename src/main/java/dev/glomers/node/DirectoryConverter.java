package dev.glomers.node;

import java.io.File;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a path if creating it would create a directory whose name is shell syntax, such as {@code
 * ~} or {@code $HOME}. A directory that exists may have any name.
 */
public final class DirectoryConverter implements Converter<String> {
  private static final long serialVersionUID = 1L;

  /** A leading sign is what Quarkus leaves of a default such as <code>${NAME:-data}</code>. */
  private static final String SHELL_SYNTAX = "^[-+=?~\"']|[$`\\\\\\p{Cntrl}]|[\"']$";

  @Override
  public @Nullable String convert(String path) {
    for (File each = new File(path); each != null && !each.exists(); each = each.getParentFile()) {
      if (Pattern.compile(SHELL_SYNTAX).matcher(each.getName()).find()) {
        throw new IllegalArgumentException(
            "the name of a new directory must have no shell syntax, such as ~, $, a quote or a"
                + " leading -; write a plain path, ${NAME} or ${NAME:default}");
      }
    }
    // SmallRye Config passes an empty text for a property that is not set.
    return path.isEmpty() ? null : path;
  }
}
