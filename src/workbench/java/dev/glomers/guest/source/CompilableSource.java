package dev.glomers.guest.source;

import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.support.cleanup.CleanupScope;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The source of a user's node, which the user's own compiler builds. A build never writes to the
 * source's directory. It throws a {@link dev.glomers.support.error.UserError} if the compiler is
 * missing, and a {@link dev.glomers.support.error.BuildFailure} if the compiler rejects the source.
 */
public interface CompilableSource {
  /** Returns the words with which the user knows a build, such as "go build". */
  String buildCommand();

  /** Builds the node for the simulator. */
  WasmModule buildModule() throws IOException;

  /** Builds the node for this machine. The executable lasts at least until the scope is closed. */
  Path buildExecutable(CleanupScope scope) throws IOException;
}
