package dev.glomers.simulation.injection;

import static dev.glomers.simulation.injection.InjectionException.unsupported;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quarkus.arc.InjectableInstance;
import io.quarkus.arc.InstanceHandle;
import io.quarkus.arc.WithCaching;
import io.smallrye.config.ConfigMapping;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InterceptorBinding;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.inject.ConfigProperties;

/** Refuses the features of CDI that would behave differently in the simulator. */
final class Limitations {
  private static final String USE_SCHEDULER = "inject the Scheduler to run a task later";
  private static final String USE_INSTANCE = "inject the bean, or an Instance of it";

  private static final String INSTANCE = "jakarta.enterprise.inject.Instance";

  /** A method that beans must not call. The class file of a caller names its class and itself. */
  private record ForbiddenCall(String className, String method, String advice) {
    boolean occursIn(String classFile) {
      return hasConstant(classFile, className.replace('.', '/')) && hasConstant(classFile, method);
    }

    /** A class file stores a name as the tag 1, two bytes of length, and the characters. */
    private static boolean hasConstant(String classFile, String name) {
      return classFile.contains("\1\0" + (char) name.length() + name);
    }

    @Override
    public String toString() {
      return className.substring(className.lastIndexOf('.') + 1) + "." + method + "()";
    }
  }

  private static final List<ForbiddenCall> FORBIDDEN_CALLS =
      List.of(
          // These methods return the command's own container, not the node's.
          new ForbiddenCall("io.quarkus.arc.Arc", "container", USE_INSTANCE),
          new ForbiddenCall("io.quarkus.arc.Arc", "requireContainer", USE_INSTANCE),
          new ForbiddenCall("jakarta.enterprise.inject.spi.CDI", "current", USE_INSTANCE),
          // The simulator's implementations of these interfaces lack these methods.
          new ForbiddenCall("jakarta.enterprise.event.Event", "fireAsync", "call fire()"),
          new ForbiddenCall(INSTANCE, "destroy", "just drop the reference to the bean"),
          new ForbiddenCall(INSTANCE, "getHandle", "call get()"),
          new ForbiddenCall(INSTANCE, "handles", "call stream()"),
          new ForbiddenCall(INSTANCE, "handlesStream", "call stream()"),
          new ForbiddenCall(
              "jakarta.enterprise.inject.spi.InjectionPoint", "getBean", "call getMember()"));

  /** The methods of a stage that involve another thread or the real clock. */
  private static final Pattern LEAVES_EVENT_LOOP =
      Pattern.compile(
          "\1\0.((?:supply|run|complete|handle|exceptionally\\w*|then[A-Z]\\w*|whenComplete)Async"
              + "|orTimeout|completeOnTimeout|delayedExecutor)(?!\\w)",
          Pattern.DOTALL);

  private Limitations() {}

  /** Checks a bean that a node may create. */
  static void check(Bean bean, List<Class<?>> decorators) {
    checkBuildConditions(bean);
    if (!List.of(Singleton.class, ApplicationScoped.class, Dependent.class)
        .contains(bean.scope())) {
      throw unsupported(
          bean, "@" + bean.scope().getSimpleName(), "use @Singleton or @ApplicationScoped");
    }
    if (bean.source() instanceof Class<?> type) {
      checkInterceptors(bean, bean.annotations());
      Constructor<?> constructor = Members.constructor(type);
      checkInterceptors(Members.describe(constructor), Annotations.of(constructor));
      Members.methods(type).forEach(Limitations::checkMethod);
      Members.hierarchy(type).forEach(Limitations::checkCalls);
      decorators.forEach(decorator -> checkDecorator(type, decorator));
    }
  }

  /** Checks a candidate for an injection point. Only Quarkus's build knows whether it exists. */
  static void checkBuildConditions(Bean bean) {
    bean.owner().ifPresent(Limitations::checkBuildConditions);
    for (Annotation annotation : bean.annotations()) {
      Class<?> type = annotation.annotationType();
      if (List.of("io.quarkus.arc.profile", "io.quarkus.arc.properties")
          .contains(type.getPackageName())) {
        throw unsupported(
            bean,
            "@" + type.getSimpleName(),
            "choose the bean at run time, with a producer method or @LookupIfProperty");
      }
    }
  }

  /** Checks an injection point. */
  static void check(Site site) {
    Class<?> type = Types.raw(site.type());
    if (Executor.class.isAssignableFrom(type)) {
      throw unsupported(site, type.getSimpleName(), USE_SCHEDULER);
    } else if (BeanContainer.class.isAssignableFrom(type)
        || type == InjectableInstance.class
        || type == InstanceHandle.class) {
      throw unsupported(site, type.getSimpleName(), USE_INSTANCE);
    } else if (site.isAnnotationPresent(WithCaching.class)) {
      throw unsupported(site, "@WithCaching", "keep the result of get() in a field");
    } else if (site.isAnnotationPresent(ConfigProperties.class)) {
      throw unsupported(site, "@ConfigProperties", "use a @ConfigMapping interface");
    } else if (site.isAnnotationPresent(ConfigMapping.class)) {
      throw unsupported(site, "a prefix of its own", "declare one interface for each prefix");
    }
  }

  private static void checkMethod(Method method) {
    String user = Members.describe(method);
    checkInterceptors(user, Annotations.of(method));
    if (Members.hasParameterWith(method, ObservesAsync.class)) {
      throw unsupported(user, "@ObservesAsync", "use @Observes");
    }
    for (Annotation[] annotations : method.getParameterAnnotations()) {
      if (Annotations.find(List.of(annotations), Observes.class)
          .filter(observes -> observes.notifyObserver() == Reception.IF_EXISTS)
          .isPresent()) {
        throw unsupported(user, "Reception.IF_EXISTS", "remove notifyObserver from @Observes");
      }
    }
  }

  private static void checkInterceptors(Object user, List<Annotation> annotations) {
    for (Annotation annotation : annotations) {
      Class<?> type = annotation.annotationType();
      if (type == AroundInvoke.class || type.isAnnotationPresent(InterceptorBinding.class)) {
        throw unsupported(
            user,
            "the interceptor annotation @" + type.getSimpleName(),
            "remove it, and call the interceptor's code directly if the node needs it");
      }
    }
  }

  private static void checkDecorator(Class<?> type, Class<?> decorator) {
    if (Types.closure(decorator).stream()
        .map(Types::raw)
        .filter(decorated -> decorated.isInterface() && decorated != Serializable.class)
        .anyMatch(decorated -> decorated.isAssignableFrom(type))) {
      throw unsupported(
          type.getName(),
          "the decorator " + decorator.getName(),
          "wrap the bean in a producer method");
    }
  }

  private static void checkCalls(Class<?> type) {
    String file = "/" + type.getName().replace('.', '/') + ".class";
    // A native executable has the class files of the user's classes and the challenges only.
    try (InputStream in = type.getResourceAsStream(file)) {
      String bytes = in == null ? "" : new String(in.readAllBytes(), ISO_8859_1);
      for (ForbiddenCall call : FORBIDDEN_CALLS) {
        if (call.occursIn(bytes)) {
          throw unsupported(type.getName(), call.toString(), call.advice());
        }
      }
      Matcher asynchronous = LEAVES_EVENT_LOOP.matcher(bytes);
      if (bytes.contains("java/util/concurrent/Complet") && asynchronous.find()) {
        throw unsupported(
            type.getName(),
            asynchronous.group(1) + "()",
            "stay on the event loop, and use Scheduler.after for a timeout");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
