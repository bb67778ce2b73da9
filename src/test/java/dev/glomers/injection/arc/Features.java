package dev.glomers.injection.arc;

import static java.lang.annotation.RetentionPolicy.RUNTIME;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.glomers.gossip.GossipConfig;
import io.quarkus.arc.All;
import io.quarkus.arc.ClientProxy;
import io.quarkus.arc.DefaultBean;
import io.quarkus.arc.log.LoggerName;
import io.quarkus.arc.lookup.LookupIfProperty;
import io.quarkus.arc.lookup.LookupUnlessProperty;
import io.quarkus.runtime.Startup;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.common.annotation.Identifier;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.Typed;
import jakarta.enterprise.inject.Vetoed;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Provider;
import jakarta.inject.Qualifier;
import jakarta.inject.Singleton;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** Beans that use the features of CDI which the simulator supports, and report what they got. */
@SuppressWarnings({"NullAway.Init", "UnusedMethod", "UnusedVariable"}) // CDI uses the members.
final class Features {
  private Features() {}

  /** A bean that tries one group of features. */
  interface Probe {
    List<?> observe();
  }

  /** Returns a class name without the suffix of a client proxy. */
  private static String nameOf(Object bean) {
    return bean.getClass().getName().replaceAll(".*\\$|_(Client|Simulated)Proxy", "");
  }

  private static List<String> namesOf(Iterable<?> beans) {
    List<String> names = new ArrayList<>();
    beans.forEach(bean -> names.add(nameOf(bean)));
    return names;
  }

  // Client proxies

  @Singleton
  static class ClientProxies implements Probe {
    @Inject Snapshot snapshot;
    @Inject Unproxyable unproxyable;
    String state = "before the first call";

    @Override
    public List<?> observe() {
      state = "at the first call";
      return List.of(
          snapshot.takenState(),
          "the proxy's own field is " + snapshot.taken,
          unproxyable.describe(),
          ClientProxy.unwrap(snapshot).taken);
    }
  }

  @ApplicationScoped
  static class Snapshot {
    @Inject ClientProxies source;
    String taken = "unset";

    @PostConstruct
    void take() {
      taken = source.state;
    }

    String takenState() {
      return taken;
    }
  }

  /** Quarkus's build removes {@code final}, and adds a constructor without parameters. */
  @ApplicationScoped
  static final class Unproxyable {
    private final Fresh argument;

    Unproxyable(Fresh argument) {
      this.argument = argument;
    }

    String describe() {
      return "the constructor received " + (argument == null ? "nothing" : nameOf(argument));
    }
  }

  // The order of initialization

  abstract static class Base<T> {
    final List<String> steps = new ArrayList<>();
    @Inject private Box<T> inherited;

    @Inject
    void initializeBase(Fresh unused) {
      steps.add("base initializer sees " + nameOf(inherited));
    }

    @Inject
    void overridden(Fresh unused) {
      steps.add("overridden initializer");
    }

    @PostConstruct
    private void baseConstructed() {
      steps.add("base callback");
    }
  }

  @Singleton
  static class Initialization extends Base<String> implements Probe {
    @Inject Fresh field;

    Initialization() {
      steps.add("plain constructor");
    }

    @Inject
    Initialization(Fresh unused) {
      steps.add("injected constructor");
    }

    @Override
    void overridden(Fresh unused) {
      steps.add("override without @Inject");
    }

    @Inject
    void second(Fresh unused) {
      steps.add("second");
    }

    @Inject
    void first(Fresh unused) {
      steps.add("first sees " + nameOf(field));
    }

    @PostConstruct
    void constructed() {
      steps.add("callback");
    }

    @PreDestroy
    void destroyed() {
      steps.add("destroyed");
    }

    @Override
    public List<?> observe() {
      return steps;
    }
  }

  // Scopes

  static class Count {
    private int count;

    int next() {
      return ++count;
    }
  }

  @Dependent
  static class Fresh extends Count {}

  @Singleton
  static class Single extends Count {}

  @Stereotype
  @Singleton
  @Retention(RUNTIME)
  @SuppressWarnings("InjectScopeAnnotationOnInterfaceOrAbstractClass") // It is a stereotype.
  @interface Service {}

  @Service
  @Named
  static class Stereotyped extends Count {}

  @ApplicationScoped
  static class Chicken extends Count {
    @Inject Egg egg;

    int nextThroughEgg() {
      return egg.chicken().next();
    }
  }

  @ApplicationScoped
  static class Egg {
    @Inject Chicken chicken;

    Chicken chicken() {
      return chicken;
    }
  }

  @Singleton
  static class Scopes implements Probe {
    @Inject Provider<Fresh> fresh;
    @Inject Provider<Single> singles;
    @Inject Single single;
    @Named Count stereotyped;
    @Inject Stereotyped sameStereotyped;
    @Inject Chicken chicken;

    @Override
    public List<?> observe() {
      return List.of(
          List.of(fresh.get().next(), fresh.get().next()),
          List.of(single.next(), singles.get().next()),
          List.of(stereotyped.next(), sameStereotyped.next()),
          List.of(chicken.next(), chicken.nextThroughEgg()));
    }
  }

  // Resolution by types and qualifiers

  interface Box<T> {}

  abstract static class AbstractBox<T> implements Box<T> {}

  @Singleton
  static class TextBox extends AbstractBox<String> {}

  @Singleton
  static class LongBox implements Box<Long> {}

  @Singleton
  static class ListBox implements Box<List<String>> {}

  @Dependent
  static class Shelf<T> {}

  @Retention(RUNTIME)
  @interface Colors {
    Color[] value();
  }

  @Qualifier
  @Repeatable(Colors.class)
  @Retention(RUNTIME)
  @interface Color {
    String value();

    @Nonbinding
    String comment() default "";
  }

  interface Paint {}

  @Singleton
  @Priority(1)
  static class Plain implements Paint {}

  @Singleton
  @Color("red")
  @Priority(3)
  static class Red implements Paint {}

  @Singleton
  @Identifier("blue")
  @Priority(2)
  static class Blue implements Paint {}

  @Singleton
  @Vetoed
  static class VetoedPaint implements Paint {}

  @Singleton
  @Typed(HiddenPaint.class)
  static class HiddenPaint implements Paint {}

  @Singleton
  static class Resolution implements Probe {
    @Inject Box<String> text;
    @Inject Box<? extends Number> number;
    @Inject Box<List<String>> list;
    @Inject Shelf<Long> shelf;
    @Inject Paint plain;
    @Inject HiddenPaint hidden;

    @Color(value = "red", comment = "ignored")
    Paint red;

    @Identifier("blue")
    Paint blue;

    @Override
    public List<?> observe() {
      return namesOf(List.of(text, number, list, shelf, plain, hidden, red, blue));
    }
  }

  // Alternatives and lookups

  interface Engine {}

  @Singleton
  @DefaultBean
  @Priority(-1)
  static class FallbackEngine implements Engine {}

  @Singleton
  static class RegularEngine implements Engine {}

  @Singleton
  @Alternative
  static class DisabledEngine implements Engine {}

  @Singleton
  @Alternative
  @Priority(1)
  static class GoodEngine implements Engine {}

  @Singleton
  @Alternative
  @Priority(2)
  static class BestEngine implements Engine {}

  interface Option {}

  @Singleton
  @LookupIfProperty(name = "features.unset", stringValue = "on")
  static class SuppressedOption implements Option {}

  @Singleton
  @LookupUnlessProperty(name = "features.unset", stringValue = "on", lookupIfMissing = true)
  static class ActiveOption implements Option {}

  @Singleton
  static class Lookups implements Probe {
    @Inject Engine engine;
    @Inject Instance<Engine> engines;
    @All List<Engine> allEngines;
    @Inject Instance<Paint> defaultPaints;
    @Any Instance<Paint> paints;
    @All List<Paint> allPaints;
    @Inject Instance<Option> option;
    @All List<Option> allOptions;
    @Any Instance<Count> counts;

    @Override
    public List<?> observe() {
      return List.of(
          nameOf(engine),
          namesOf(engines),
          namesOf(allEngines),
          namesOf(defaultPaints),
          namesOf(paints),
          namesOf(allPaints),
          List.of(paints.isAmbiguous(), engines.isAmbiguous(), engines.isResolvable()),
          nameOf(paints.select(Identifier.Literal.of("blue")).get()),
          defaultPaints.select(Identifier.Literal.of("blue")).isUnsatisfied(),
          nameOf(paints.select(Red.class).get()),
          nameOf(counts.select(NamedLiteral.of("stereotyped")).get()),
          nameOf(option.get()),
          namesOf(allOptions));
    }
  }

  // Producers

  record Label(String text) {}

  /** This class has no scope, so each call of a producer gets a new instance. */
  static class Factory {
    @Produces @Named Label fromField = new Label("field");

    private int calls;

    @Produces
    @Named
    Label getCounted() {
      return new Label("call " + ++calls);
    }

    @Produces
    @Named
    Label getURL() {
      return new Label("acronym");
    }

    @Produces
    @DefaultBean
    @Color("only default")
    Label onlyDefault() {
      return new Label("only default");
    }

    @Produces
    @DefaultBean
    @Color("replaced")
    Label replacedDefault() {
      return new Label("replaced default");
    }

    @Produces
    @Color("replaced")
    @Color("repeated")
    Label replacement() {
      return new Label("replacement");
    }

    @Produces
    @Color("located")
    static Label forPoint(InjectionPoint point) {
      return new Label(point.getMember().getName() + " " + point.getType().getTypeName());
    }

    @Singleton
    @Color("implicit")
    List<Label> withoutProduces(@Named("fromField") Label label) {
      return new ArrayList<>(List.of(label));
    }

    @Produces
    @Color("primitive")
    int primitive() {
      return 7;
    }

    void dispose(@Disposes @Color("implicit") List<Label> labels) {
      labels.clear();
    }
  }

  @Singleton
  static class Producers implements Probe {
    @Named Label fromField;

    @Color("located")
    Label located;

    @Named("counted")
    Provider<Label> counted;

    @Color("implicit")
    Provider<List<Label>> labels;

    @Color("primitive")
    int primitive;

    @Inject
    void collect(
        @Named("URL") Label acronym,
        @Color("only default") Label onlyDefault,
        @Color("replaced") Label replaced,
        @Color("repeated") Label repeated) {
      labels.get().addAll(List.of(acronym, onlyDefault, replaced, repeated));
    }

    @Override
    public List<?> observe() {
      labels.get().add(located);
      return List.of(fromField, counted.get(), counted.get(), labels.get(), primitive);
    }
  }

  // Events

  record Ping(int number) {}

  @Singleton
  static class Journal {
    final List<String> entries = new ArrayList<>();
  }

  static class Listener {
    @Inject Journal journal;

    void late(@Observes @Priority(3000) Ping ping) {
      journal.entries.add("late " + ping);
    }

    static void early(@Observes @Priority(1) Ping ping, Journal journal) {
      journal.entries.add("early " + ping);
    }

    void named(@Observes @Identifier("special") Ping ping) {
      journal.entries.add("special " + ping);
    }

    void texts(@Observes List<String> texts) {
      journal.entries.add("texts " + texts);
    }

    void numbers(@Observes List<Long> numbers) {
      journal.entries.add("numbers " + numbers);
    }

    void started(@Observes StartupEvent event) {
      journal.entries.add("started");
    }

    void initialized(@Observes @Initialized(ApplicationScoped.class) Object event) {
      journal.entries.add("initialized");
    }
  }

  @Startup(1)
  static class Eager {
    @Inject Journal journal;

    @PostConstruct
    void constructed() {
      journal.entries.add("eager");
    }

    @Startup(4000)
    void last() {
      journal.entries.add("last");
    }
  }

  @Singleton
  static class Events implements Probe {
    @Inject Journal journal;
    @Inject Event<Ping> pings;
    @Inject Event<List<String>> texts;

    @Override
    public List<?> observe() {
      pings.fire(new Ping(1));
      pings.select(Identifier.Literal.of("special")).fire(new Ping(2));
      texts.fire(new ArrayList<>(List.of("a")));
      return journal.entries;
    }
  }

  // The beans of Quarkus

  @Singleton
  static class QuarkusBeans implements Probe {
    @ConfigProperty(name = "features.number", defaultValue = "3")
    int number;

    @ConfigProperty(name = "features.delay", defaultValue = "200ms")
    Duration delay;

    @ConfigProperty(name = "features.list", defaultValue = "1,2")
    List<Long> list;

    @ConfigProperty(name = "features.set", defaultValue = "a")
    Set<String> set;

    @ConfigProperty(name = "features.array", defaultValue = "a,b")
    String[] array;

    @ConfigProperty(name = "features.map", defaultValue = "a=1")
    Map<String, Integer> map;

    @ConfigProperty(name = "features.unset")
    Optional<String> unset;

    @ConfigProperty(name = "features.unset")
    OptionalInt unsetNumber;

    @ConfigProperty(name = "features.expanded", defaultValue = "${features.unset:x}y")
    Supplier<String> supplier;

    @ConfigProperty(name = "features.provided", defaultValue = "4")
    Provider<Long> provider;

    @ConfigProperty(defaultValue = "default")
    ConfigValue nameless;

    @Inject Config config;
    @Inject GossipConfig mapping;
    @Inject ObjectMapper mapper;
    @Inject Logger logger;

    @LoggerName("features")
    Logger namedLogger;

    @Override
    public List<?> observe() {
      return List.of(
          List.of(number, delay, list, set, List.of(array), map, unset, unsetNumber),
          List.of(supplier.get(), provider.get(), nameless.getName(), nameless.getValue()),
          config.getOptionalValue("features.unset", String.class),
          mapping.retryInterval(),
          mapper.valueToTree(new Ping(1)).toString(),
          List.of(logger.getName(), namedLogger.getName()));
    }
  }
}
