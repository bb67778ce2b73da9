package dev.glomers.simulation.injection;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.TsoClient;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.inspection.Caveat;
import jakarta.inject.Provider;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.teavm.model.ClassHierarchy;
import org.teavm.model.ClassHolder;
import org.teavm.model.MethodDescriptor;
import org.teavm.model.MethodHolder;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.emit.ValueEmitter;

/**
 * Generates the code that creates each challenge in the browser build. The generated code makes the
 * same calls as a {@link Container}, in the same order.
 */
public final class WiringCompiler {
  private static final String PART_TABLE = "dev.glomers.browser.PartTable";

  private final ProgramEmitter code;
  private final BeanGraph graph;

  /** The variables that hold the shared beans which the code has created so far. */
  private final Map<Bean, ValueEmitter> shared = new HashMap<>();

  private WiringCompiler(ProgramEmitter code, BeanGraph graph) {
    this.code = code;
    this.graph = graph;
  }

  /** Generates the bodies of the methods of {@code BrowserWiring} that depend on the challenges. */
  public static void generateMethods(ClassHolder wiring, ClassHierarchy hierarchy) {
    // Resolution reads properties only for features that the browser lacks, so any part will do.
    Settings settings = new Settings(Parts.find().matching("all").get(0));
    Resolver resolver = new Resolver(new BeanCatalog(List.of()), settings);
    generateCreate(wiring, hierarchy, resolver);
    generateDescribeCaveats(wiring, hierarchy, resolver);
  }

  /** Generates the body of {@code BrowserWiring.describeCaveats(name)}. */
  private static void generateDescribeCaveats(
      ClassHolder wiring, ClassHierarchy hierarchy, Resolver resolver) {
    MethodHolder method =
        wiring.getMethod(new MethodDescriptor("describeCaveats", String.class, String.class));
    ProgramEmitter code = ProgramEmitter.create(method, hierarchy);
    ValueEmitter name = code.var(1, String.class);
    for (String each : Injector.challengeNames(resolver.catalog())) {
      String lines = describeCaveats(each, resolver);
      if (!lines.isEmpty()) {
        ValueEmitter candidate = code.constant(each).cast(Object.class);
        code.when(() -> name.invokeVirtual("equals", boolean.class, candidate).isTrue())
            .thenDo(() -> code.constant(lines).returnValue());
      }
    }
    code.constant("").returnValue();
  }

  /** The browser cannot load classes, so its nodes always share their static fields. */
  private static String describeCaveats(String name, Resolver resolver) {
    try {
      BeanGraph graph = new BeanGraph(resolver, Injector.challengeNamed(name, resolver));
      return graph
          .caveatsAnd(graph.inspect().caveatsWithSharedFields(/* isUnitTest= */ false))
          .stream()
          .map(Caveat::description)
          .collect(Collectors.joining("\n"));
    } catch (InjectionException refusedByCreate) {
      return "";
    }
  }

  /** Generates the body of {@code BrowserWiring.create(name, part, collaborators)}. */
  private static void generateCreate(
      ClassHolder wiring, ClassHierarchy hierarchy, Resolver resolver) {
    MethodHolder method =
        wiring.getMethod(
            new MethodDescriptor(
                "create", String.class, Part.class, Collaborators.class, Challenge.class));
    ProgramEmitter code = ProgramEmitter.create(method, hierarchy);
    ValueEmitter name = code.var(1, String.class);
    List<String> names = Injector.challengeNames(resolver.catalog());
    for (String each : names) {
      ValueEmitter candidate = code.constant(each).cast(Object.class);
      code.when(() -> name.invokeVirtual("equals", boolean.class, candidate).isTrue())
          .thenDo(() -> generateChallenge(code, wiring, each, resolver).returnValue());
    }
    refuse(code, wiring, "is no challenge; the challenges are " + String.join(", ", names))
        .returnValue();
  }

  private static ValueEmitter generateChallenge(
      ProgramEmitter code, ClassHolder wiring, String name, Resolver resolver) {
    String reason;
    try {
      BeanGraph graph = new BeanGraph(resolver, Injector.challengeNamed(name, resolver));
      Optional<String> missing = BrowserSupport.missingFeature(graph);
      if (missing.isEmpty()) {
        return new WiringCompiler(code, graph).instance(graph.challenge()).cast(Challenge.class);
      }
      reason = "needs glomers watch, because glomers.html does not support " + missing.get();
    } catch (InjectionException e) {
      reason = "cannot be simulated (" + e.getMessage() + ")";
    }
    System.err.println("warning: the challenge " + name + " " + reason);
    return refuse(code, wiring, reason);
  }

  private static ValueEmitter refuse(ProgramEmitter code, ClassHolder wiring, String reason) {
    ValueEmitter name = code.var(1, String.class);
    return code.invoke(
        wiring.getName(), "refuse", ValueType.parse(Challenge.class), name, code.constant(reason));
  }

  private ValueEmitter instance(Bean bean) {
    ValueEmitter existing = shared.get(bean);
    if (existing != null) {
      return existing;
    }
    Recipe recipe = graph.recipe(bean);
    ValueEmitter instance = code.construct((Class<?>) bean.source(), arguments(recipe.creation()));
    if (bean.isShared()) {
      shared.put(bean, instance);
    }
    for (Call call : recipe.initialization()) {
      ValueEmitter target = instance.cast(call.member().getDeclaringClass());
      if (call.member() instanceof Field field) {
        target.setField(field.getName(), convert(value(call.arguments().get(0)), field.getType()));
      } else if (call.member() instanceof Method method) {
        ValueType result = ValueType.parse(method.getReturnType());
        target.invokeSpecial(method.getName(), result, arguments(call));
      }
    }
    return instance;
  }

  private ValueEmitter[] arguments(Call call) {
    Class<?>[] types = ((Executable) call.member()).getParameterTypes();
    ValueEmitter[] arguments = new ValueEmitter[types.length];
    for (int i = 0; i < types.length; i++) {
      arguments[i] = convert(value(call.arguments().get(i)), types[i]);
    }
    return arguments;
  }

  /** Casts or unboxes a value, because TeaVM selects a method by the types of its arguments. */
  private static ValueEmitter convert(ValueEmitter value, Class<?> type) {
    return type.isPrimitive()
        ? value.cast(Types.raw(type)).invokeVirtual(type.getName() + "Value", type)
        : value.cast(type);
  }

  @SuppressWarnings("deprecation") // Users' challenges may inject a TsoClient.
  private ValueEmitter value(Dependency dependency) {
    ValueEmitter part = code.var(2, Part.class);
    ValueEmitter collaborators = code.var(3, Collaborators.class);
    if (!(dependency instanceof Dependency.Single single)) {
      // BrowserSupport allows only one other kind of dependency: Provider<Storage>.
      return collaborators.invokeVirtual("storage", Provider.class);
    }
    if (!(single.bean().source() instanceof BuiltIn kind)) {
      return instance(single.bean());
    }
    return switch (kind) {
      case MESSAGE_BUS -> collaborators.invokeVirtual("bus", MessageBus.class);
      case SCHEDULER -> collaborators.invokeVirtual("scheduler", Scheduler.class);
      case STORAGE ->
          collaborators.invokeVirtual("storage", Provider.class).invokeVirtual("get", Object.class);
      case SEQ_KV -> collaborators.invokeVirtual("store", KvClient.class, code.constant("seq-kv"));
      case LIN_KV -> collaborators.invokeVirtual("store", KvClient.class, code.constant("lin-kv"));
      case LWW_KV -> collaborators.invokeVirtual("store", KvClient.class, code.constant("lww-kv"));
      case TSO -> collaborators.invokeVirtual("tso", TsoClient.class);
      case CONFIG_MAPPING ->
          part.invokeVirtual(
              "config", Object.class, code.constant(Types.raw(single.site().type())));
      case CONFIG_PROPERTY -> property(part, single.site());
      case CONFIG, LOGGER, OBJECT_MAPPER ->
          throw new IllegalStateException("BrowserSupport must refuse " + kind);
    };
  }

  private ValueEmitter property(ValueEmitter part, Site site) {
    String defaultValue = Settings.annotation(site).defaultValue();
    boolean isOptional = BrowserSupport.isOptional(site);
    return code.invoke(
        PART_TABLE,
        isOptional ? "optionalProperty" : "requiredProperty",
        ValueType.parse(isOptional ? Optional.class : Object.class),
        part,
        code.constant(Settings.propertyName(site)),
        code.constant(BrowserSupport.propertyType(site)),
        code.constant(defaultValue.equals(ConfigProperty.UNCONFIGURED_VALUE) ? "" : defaultValue));
  }
}
