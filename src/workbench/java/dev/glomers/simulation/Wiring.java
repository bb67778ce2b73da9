package dev.glomers.simulation;

import dev.glomers.injection.Injector;
import dev.glomers.injection.container.Container;
import dev.glomers.injection.inspection.Caveat;
import dev.glomers.injection.inspection.Inspection;
import dev.glomers.injection.inspection.Inspection.StaticFields;
import dev.glomers.part.CurrentPart;
import dev.glomers.part.Part;
import dev.glomers.runtime.Challenge;
import dev.glomers.support.index.StartMode;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates a challenge for simulated nodes by dependency injection, as CDI does in a real node. Each
 * incarnation of each node gets its own beans. A test passes a wiring to {@link TestCluster} or to
 * {@link Simulation}:
 *
 * <pre>{@code
 * Part part = Parts.find().get("4-g-counter").with(Map.of("my.batch-size", "3"));
 * var cluster = new TestCluster<>(2, Wiring.of(part, MyCounter.class));
 * cluster.request(0, new Add(5));
 * assertThat(cluster.node(0).bean(PendingAdds.class).sum()).isEqualTo(5);
 * }</pre>
 *
 * @param <C> the class of the challenge
 */
public final class Wiring<C extends Challenge> implements NodeFactory, Function<Collaborators, C> {
  private final Part part;
  private final Class<C> challengeClass;
  private final Injector injector;

  private Wiring(Part part, Class<C> challengeClass, Injector injector) {
    this.part = part;
    this.challengeClass = challengeClass;
    this.injector = injector;
  }

  /**
   * Returns the wiring of a challenge class.
   *
   * @param part supplies the configuration; the challenge that the part names is ignored
   * @param testBeans further beans, such as an {@code @Alternative} that replaces a helper. The
   *     beans of the application are discovered, but those among the test classes are not.
   * @throws NoSuchElementException if the challenge cannot be simulated; the message says why
   */
  public static <C extends Challenge> Wiring<C> of(
      Part part, Class<C> challenge, Class<?>... testBeans) {
    return new Wiring<>(
        part,
        challenge,
        Injector.ofChallengeClass(part, challenge, List.of(testBeans), StartMode.current()));
  }

  /**
   * Returns a factory for the challenge that a part names, with the part's configuration.
   *
   * @throws NoSuchElementException if there is no such challenge, or if it cannot be simulated
   */
  static NodeFactory nodeFactory(Part part) {
    return nodeFactory(part, List.of());
  }

  /** Does the same as {@link #nodeFactory(Part)}, with further beans that are in no index. */
  static NodeFactory nodeFactory(Part part, List<Class<?>> beanClasses) {
    return new Wiring<>(
        part, Challenge.class, Injector.ofNamedChallenge(part, beanClasses, StartMode.current()));
  }

  /** Returns the caveats of a factory's nodes, given the class of a challenge that it created. */
  static List<Caveat> caveatsOf(NodeFactory factory, Class<?> challenge) {
    return factory instanceof Wiring<?> wiring
        ? wiring.injector.caveats()
        : Inspection.of(List.of(challenge)).caveats(StaticFields.SHARED_WITH_TEST);
  }

  /** See {@link Simulation#limitsOfSimulator}. */
  static List<String> limitsOf(NodeFactory factory) {
    return factory instanceof Wiring<?> wiring
        ? wiring.injector.caveats().stream()
            .filter(Caveat::withholdsVerdict)
            .map(Caveat::description)
            .toList()
        : List.of();
  }

  /** See {@link Simulation#unseededCall}. */
  static Optional<String> unseededCallOf(NodeFactory factory) {
    return factory instanceof Wiring<?> wiring ? wiring.injector.unseededCall() : Optional.empty();
  }

  /** Returns the names of the application's challenges, in alphabetical order. */
  public static List<String> challengeNames() {
    return Injector.challengeNames();
  }

  @Override
  public C create(Collaborators collaborators) {
    return challengeIn(start(collaborators));
  }

  /** Does the same as {@link #create}. */
  @Override
  public C apply(Collaborators collaborators) {
    return create(collaborators);
  }

  /** Returns the part whose configuration a factory's nodes have, or null if it is no wiring. */
  static @Nullable Part partOf(Object factory) {
    return factory instanceof Wiring<?> wiring ? wiring.part : null;
  }

  /** Creates the beans of a new incarnation, or returns null if the factory is no wiring. */
  static @Nullable Container startContainer(NodeFactory factory, Collaborators collaborators) {
    return factory instanceof Wiring<?> wiring ? wiring.start(collaborators) : null;
  }

  /** Creates the beans of a new incarnation. */
  Container start(Collaborators collaborators) {
    return CurrentPart.callWith(
        part,
        () ->
            injector.start(
                collaborators.bus(), collaborators.scheduler(), collaborators.storage()));
  }

  /** Returns whether a part's configuration has selected the challenge, and not a test's code. */
  boolean isOfNamedChallenge() {
    return challengeClass.equals(Challenge.class);
  }

  C challengeIn(Container beans) {
    return challengeClass.cast(beans.challenge());
  }
}
