package dev.glomers.browser;

import dev.glomers.browser.patch.Patch;
import dev.glomers.injection.container.Container;
import dev.glomers.injection.inspection.Caveat;
import dev.glomers.part.Part;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Storage;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Wiring;
import dev.glomers.simulation.world.BeanFields;
import jakarta.inject.Provider;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the simulator's injector in the browser build. The patches make {@link Wiring} call
 * {@link #create} and {@link #describeCaveats}, whose bodies the package {@code wiring} generates.
 * The browser therefore needs neither the injector nor reflection.
 */
public final class BrowserWiring {
  private BrowserWiring() {}

  @Patch(Wiring.class)
  public static NodeFactory nodeFactory(Part part) {
    return new PartFactory(part.challenge(), part);
  }

  @Patch(Wiring.class)
  public static @Nullable Container startContainer(NodeFactory factory, Collaborators node) {
    return null;
  }

  /** Reading a user's beans needs reflection, and the browser runs no such beans. */
  @Patch(BeanFields.class)
  public static Map<String, String> read(List<Object> beans) {
    return Map.of();
  }

  /** Creates the challenge that has the given name, with a part's configuration. */
  private record PartFactory(String name, Part part) implements NodeFactory {
    @Override
    public Challenge create(Collaborators node) {
      return BrowserWiring.create(
          name, part, new Collaborators(node.bus(), node.scheduler(), once(node.storage())));
    }
  }

  @Patch(Wiring.class)
  public static List<Caveat> caveatsOf(NodeFactory factory, Class<?> challenge) {
    String lines = factory instanceof PartFactory named ? describeCaveats(named.name()) : "";
    return lines.isEmpty() ? List.of() : Stream.of(lines.split("\n", -1)).map(Caveat::new).toList();
  }

  /** Returns one line for each caveat. {@code WiringCompiler} replaces the body of this method. */
  public static String describeCaveats(String name) {
    return "the caveats of " + name + " exist only in the browser build";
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
