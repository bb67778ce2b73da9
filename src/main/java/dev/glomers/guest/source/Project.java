package dev.glomers.guest.source;

import dev.glomers.guest.wasm.WasmModule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The source of a user's node, which the user's own compiler builds. A build never writes to the
 * source's directory. It passes the lines that the compiler prints to {@code messages}, and throws
 * a {@link dev.glomers.support.error.UserError} if the compiler is missing or fails.
 */
public interface Project {
  /** Returns the words with which the user knows a build, such as "go build". */
  String buildCommand();

  /** Builds the node for the simulator. */
  WasmModule buildModule(Consumer<String> messages) throws IOException;

  /** Builds the node for this machine. The executable lasts at least until the JVM exits. */
  Path buildExecutable(Consumer<String> messages) throws IOException;
}
