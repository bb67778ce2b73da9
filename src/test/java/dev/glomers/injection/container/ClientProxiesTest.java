package dev.glomers.injection.container;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.arc.ClientProxy;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Tests the generated proxy classes. {@code SameAsArcQuarkusTest} tests where they are injected.
 */
class ClientProxiesTest {
  interface Described {
    default Object receiver() {
      return this;
    }
  }

  static class Base {
    long total;

    protected void reset(long start) {
      total = start;
    }

    final long totalOfThisObject() {
      return total;
    }
  }

  static class Counter extends Base implements Described, Supplier<String> {
    Counter() {
      reset(10);
    }

    double add(long first, int second, double factor) {
      total += first + second;
      return total * factor;
    }

    @Override
    public String get() {
      return "total " + total;
    }
  }

  private final Counter bean = new Counter();

  /** Has one element for each time that the proxy looked up its bean. */
  private final List<Counter> lookups = new ArrayList<>();

  private final Counter proxy =
      (Counter)
          ClientProxies.create(
              Counter.class,
              () -> {
                lookups.add(bean);
                return bean;
              });

  @Test
  void constructorRunsOnTheProxyAndDoesNotLookUpTheBean() {
    assertThat(proxy.total).isEqualTo(10);
    assertThat(lookups).isEmpty();
  }

  @Test
  void declaredInheritedAndBridgeMethodsReachTheBean() {
    proxy.reset(1);
    assertThat(proxy.add(2, 3, 0.5)).isEqualTo(3.0);
    Supplier<String> throughBridge = proxy;
    assertThat(throughBridge.get()).isEqualTo("total 6");
    assertThat(proxy.receiver()).isSameAs(bean);
    assertThat(proxy.toString()).isEqualTo(bean.toString());
  }

  static class Names extends ArrayList<String> {
    private static final long serialVersionUID = 1;

    /** Calls a protected method of {@code java.util} on this very object, even if it is a proxy. */
    final void removeFirstName() {
      removeRange(0, 1);
    }
  }

  @Test
  void protectedMethodOfAnotherPackageReachesTheBean() {
    Names names = new Names();
    names.addAll(List.of("n1", "n2"));
    ((Names) ClientProxies.create(Names.class, () -> names)).removeFirstName();
    assertThat(names).containsExactly("n2");
  }

  @Test
  void proxyKeepsItsOwnFieldsAndIdentity() {
    proxy.reset(1);
    assertThat(proxy.totalOfThisObject()).isEqualTo(10);
    assertThat(proxy).isNotEqualTo(bean);
  }

  /** An incarnation with static fields of its own has its own copy of each bean class. */
  @Test
  void copyOfABeanClassHasItsOwnProxyClass() throws IOException {
    byte[] classFile;
    try (InputStream in = Base.class.getResourceAsStream("ClientProxiesTest$Base.class")) {
      classFile = requireNonNull(in).readAllBytes();
    }
    Class<?> copy =
        new ClassLoader(Base.class.getClassLoader()) {
          Class<?> define() {
            return defineClass(Base.class.getName(), classFile, 0, classFile.length);
          }
        }.define();
    assertThat(ClientProxies.create(Base.class, Base::new)).isInstanceOf(Base.class);
    assertThat(ClientProxies.create(copy, Object::new)).isInstanceOf(copy);
  }

  @Test
  void quarkusUnwrapsTheProxy() {
    assertThat(ClientProxy.unwrap(proxy)).isSameAs(bean);
  }
}
