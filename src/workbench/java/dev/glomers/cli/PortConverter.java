package dev.glomers.cli;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the value of {@code --port}, and checks that it is a valid TCP port or 0. */
final class PortConverter implements ITypeConverter<Integer> {
  private static final int MAX_PORT = 65_535;

  @Override
  public Integer convert(String text) {
    try {
      int port = Integer.parseInt(text);
      if (port >= 0 && port <= MAX_PORT) {
        return port;
      }
    } catch (NumberFormatException e) {
      // The exception below covers this case too.
    }
    throw new TypeConversionException(
        "expected a port from 0 to " + MAX_PORT + ", but got: " + text);
  }
}
