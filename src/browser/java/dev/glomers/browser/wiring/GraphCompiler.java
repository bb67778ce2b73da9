package dev.glomers.browser.wiring;

import dev.glomers.browser.patch.PartPatches;
import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.BuiltInBean;
import dev.glomers.injection.discovery.ClassBean;
import dev.glomers.injection.discovery.InjectionPoint;
import dev.glomers.injection.discovery.Types;
import dev.glomers.injection.resolution.BeanGraph;
import dev.glomers.injection.resolution.Call;
import dev.glomers.injection.resolution.Dependency;
import dev.glomers.injection.resolution.InjectedConfig;
import dev.glomers.injection.resolution.Recipe;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import jakarta.inject.Provider;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.emit.ValueEmitter;

/**
 * Generates the code that creates the beans of one graph, which {@link BrowserSupport} has
 * accepted. The code makes the same calls as the simulator's {@code Container}, in the same order.
 * Each method here appends instructions, and returns the variable that holds their result.
 */
final class GraphCompiler {
  private final BeanGraph graph;
  private final ProgramEmitter code;

  // The variables that hold the node's Part and its Collaborators.
  private final ValueEmitter part;
  private final ValueEmitter collaborators;

  /** The variables that hold the shared beans which the code has created so far. */
  private final Map<Bean, ValueEmitter> sharedInstances = new HashMap<>();

  GraphCompiler(
      BeanGraph graph, ProgramEmitter code, ValueEmitter part, ValueEmitter collaborators) {
    this.graph = graph;
    this.code = code;
    this.part = part;
    this.collaborators = collaborators;
  }

  ValueEmitter createChallenge() {
    return instance((ClassBean) graph.challenge()).cast(Challenge.class);
  }

  private ValueEmitter instance(ClassBean bean) {
    ValueEmitter existing = sharedInstances.get(bean);
    if (existing != null) {
      return existing;
    }
    Recipe recipe = graph.recipe(bean);
    ValueEmitter instance = code.construct(bean.beanClass(), arguments(recipe.creation()));
    if (bean.isShared()) {
      sharedInstances.put(bean, instance);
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

  private ValueEmitter value(Dependency dependency) {
    if (dependency instanceof Dependency.OfBean single) {
      return single.bean() instanceof BuiltInBean builtIn
          ? builtInInstance(builtIn.kind(), single.point())
          : instance((ClassBean) single.bean());
    }
    // BrowserSupport accepts only one other kind of dependency.
    return storageProvider();
  }

  private ValueEmitter builtInInstance(BuiltInBean.Kind kind, InjectionPoint point) {
    return switch (kind) {
      case MESSAGE_BUS -> collaborators.invokeVirtual("bus", MessageBus.class);
      case SCHEDULER -> collaborators.invokeVirtual("scheduler", Scheduler.class);
      case STORAGE -> storageProvider().invokeVirtual("get", Object.class);
      case SEQ_KV -> store("seq-kv");
      case LIN_KV -> store("lin-kv");
      case LWW_KV -> store("lww-kv");
      case CONFIG_MAPPING ->
          part.invokeVirtual("config", Object.class, code.constant(point.rawType()));
      case CONFIG_PROPERTY -> property(point);
      case CONFIG, LOGGER, OBJECT_MAPPER ->
          throw new IllegalStateException("BrowserSupport must refuse " + kind);
    };
  }

  private ValueEmitter storageProvider() {
    return collaborators.invokeVirtual("storage", Provider.class);
  }

  private ValueEmitter store(String name) {
    return collaborators.invokeVirtual("store", KvClient.class, code.constant(name));
  }

  private ValueEmitter property(InjectionPoint point) {
    String defaultValue = InjectedConfig.defaultValue(point);
    boolean isOptional = point.rawType() == Optional.class;
    return code.invoke(
        PartPatches.class.getName(),
        isOptional ? "optionalProperty" : "requiredProperty",
        ValueType.parse(isOptional ? Optional.class : Object.class),
        part,
        code.constant(InjectedConfig.propertyName(point)),
        code.constant(BrowserSupport.propertyType(point)),
        code.constant(defaultValue.equals(ConfigProperty.UNCONFIGURED_VALUE) ? "" : defaultValue));
  }
}
