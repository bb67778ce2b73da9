package dev.glomers.sweep;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;

/**
 * The WebAssembly module that the nodes of a {@link SavedFailure} ran. The field names are a
 * published format.
 *
 * @param path the absolute path of the module, or of the Go package from which it was built
 * @param go whether the path was given to {@code --go}, rather than to {@code --bin}
 * @param arguments the module's command-line arguments
 * @param sha256 the hash of the module, in hexadecimal
 */
@RegisterForReflection
public record SavedModule(String path, boolean go, List<String> arguments, String sha256) {}
