package dev.glomers.browser;

import dev.glomers.part.Part;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Storage;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Wiring;
import jakarta.inject.Provider;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the simulator's injector in the browser build. The build resolves each challenge's beans
 * on the JVM and generates plain calls, so the browser needs neither the injector nor reflection.
 */
public final class BrowserWiring {
  private BrowserWiring() {}

  @Patch(Wiring.class)
  public static NodeFactory nodeFactory(Part part) {
    String name = part.challenge();
    return node ->
        create(name, part, new Collaborators(node.bus(), node.scheduler(), once(node.storage())));
  }

  /** Creates the beans of a challenge. {@code WiringCompiler} replaces the body of this method. */
  public static Challenge create(String name, Part part, Collaborators collaborators) {
    return refuse(name, "exists only in the browser build");
  }

  @SuppressWarnings("DoNotCallSuggester") // The generated code calls this method.
  public static Challenge refuse(String name, String reason) {
    throw new NoSuchElementException("glomers.challenge: " + name + " " + reason);
  }

  /** Makes the storage a singleton, as it is in a real node. */
  private static Provider<Storage> once(Provider<Storage> provider) {
    return new Provider<>() {
      private @Nullable Storage storage;

      @Override
      public Storage get() {
        if (storage == null) {
          storage = provider.get();
        }
        return storage;
      }
    };
  }
}
