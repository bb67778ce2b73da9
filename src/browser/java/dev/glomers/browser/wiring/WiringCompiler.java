package dev.glomers.browser.wiring;

import dev.glomers.injection.discovery.BeanCatalog;
import dev.glomers.injection.inspection.Caveat;
import dev.glomers.injection.inspection.Inspection;
import dev.glomers.injection.inspection.Inspection.StaticFields;
import dev.glomers.injection.resolution.BeanGraph;
import dev.glomers.injection.resolution.GraphBuilder;
import dev.glomers.injection.resolution.InjectionException;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.Collaborators;
import dev.glomers.support.index.StartMode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.teavm.model.ClassHierarchy;
import org.teavm.model.ClassHolder;
import org.teavm.model.MethodDescriptor;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.emit.ValueEmitter;

/**
 * Generates the bodies of the two methods of {@code BrowserWiring} that depend on the challenges.
 * Each body compares the method's first parameter with the name of each challenge.
 */
public final class WiringCompiler {
  private final ClassHolder wiring;
  private final ClassHierarchy hierarchy;
  private final BeanCatalog catalog = BeanCatalog.discover(List.of());

  /** The graphs of the challenges that the browser can run, by the challenges' names. */
  private final Map<String, BeanGraph> graphs = new TreeMap<>();

  /** The caveats of the same challenges, with one line for each caveat. */
  private final Map<String, String> caveats = new TreeMap<>();

  /** The reason why the browser cannot run each of the other challenges. */
  private final Map<String, String> refusals = new TreeMap<>();

  private WiringCompiler(ClassHolder wiring, ClassHierarchy hierarchy) {
    this.wiring = wiring;
    this.hierarchy = hierarchy;
  }

  /** Replaces the bodies in the class {@code BrowserWiring}, and warns about refused challenges. */
  public static void generateMethods(ClassHolder wiring, ClassHierarchy hierarchy) {
    WiringCompiler compiler = new WiringCompiler(wiring, hierarchy);
    // Resolution reads properties only for features that the browser lacks, so any part will do.
    Part part = Parts.find().matching("all").get(0);
    compiler.catalog.challengeNames().forEach(name -> compiler.resolve(name, part));
    compiler.refusals.forEach(
        (name, reason) -> System.err.println("warning: the challenge " + name + " " + reason));
    compiler.generateCreate();
    compiler.generateDescribeCaveats();
  }

  /** Adds a challenge either to the graphs and caveats, or to the refusals. */
  private void resolve(String name, Part part) {
    BeanGraph graph;
    try {
      graph = GraphBuilder.ofNamedChallenge(catalog, part, name, StartMode.current());
    } catch (InjectionException e) {
      refusals.put(name, "cannot be simulated (" + e.getMessage() + ")");
      return;
    }
    Inspection inspection = Inspection.ofBeans(graph.beanClasses());
    Optional<String> missing = BrowserSupport.missingFeature(graph, inspection);
    if (missing.isPresent()) {
      refusals.put(
          name, "needs glomers watch, because glomers.html does not support " + missing.get());
      return;
    }
    graphs.put(name, graph);
    // The browser cannot load classes, so its nodes always share their static fields.
    caveats.put(
        name,
        Stream.concat(
                inspection.caveats(StaticFields.SHARED).stream(),
                graph.caveats(inspection).stream())
            .map(Caveat::description)
            .collect(Collectors.joining("\n")));
  }

  /** Generates {@code Challenge create(String name, Part part, Collaborators collaborators)}. */
  private void generateCreate() {
    ProgramEmitter code =
        newBody("create", String.class, Part.class, Collaborators.class, Challenge.class);
    ValueEmitter part = code.var(2, Part.class);
    ValueEmitter collaborators = code.var(3, Collaborators.class);
    graphs.forEach(
        (name, graph) ->
            returnIfNamed(
                code, name, new GraphCompiler(graph, code, part, collaborators)::createChallenge));
    refusals.forEach((name, reason) -> returnIfNamed(code, name, () -> refuse(code, reason)));
    String names = String.join(", ", catalog.challengeNames());
    refuse(code, "is no challenge; the challenges are " + names).returnValue();
  }

  /** Generates {@code String describeCaveats(String name)}. */
  private void generateDescribeCaveats() {
    ProgramEmitter code = newBody("describeCaveats", String.class, String.class);
    caveats.forEach((name, lines) -> returnIfNamed(code, name, () -> code.constant(lines)));
    code.constant("").returnValue();
  }

  /**
   * Begins a new body for a method. The signature lists the parameter types and the return type.
   */
  private ProgramEmitter newBody(String method, Class<?>... signature) {
    return ProgramEmitter.create(
        wiring.getMethod(new MethodDescriptor(method, signature)), hierarchy);
  }

  /** Generates {@code if (name.equals(challenge)) return result;}. */
  private static void returnIfNamed(
      ProgramEmitter code, String challenge, Supplier<ValueEmitter> result) {
    ValueEmitter candidate = code.constant(challenge).cast(Object.class);
    code.when(() -> name(code).invokeVirtual("equals", boolean.class, candidate).isTrue())
        .thenDo(() -> result.get().returnValue());
  }

  /** Generates {@code BrowserWiring.refuse(name, reason)}. */
  private ValueEmitter refuse(ProgramEmitter code, String reason) {
    ValueType result = ValueType.parse(Challenge.class);
    return code.invoke(wiring.getName(), "refuse", result, name(code), code.constant(reason));
  }

  /** Returns the first parameter. TeaVM counts from 1, even in a static method. */
  private static ValueEmitter name(ProgramEmitter code) {
    return code.var(1, String.class);
  }
}
