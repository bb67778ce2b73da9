package dev.glomers.injection.inspection;

import dev.glomers.injection.inspection.ReachableCode.AnnotatedMethod;
import dev.glomers.injection.inspection.ReachableCode.StaticField;
import dev.glomers.runtime.Challenge;
import dev.glomers.support.index.ClassIndex;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The findings in the code that the nodes of one challenge can reach. */
public final class Inspection {
  /** How the simulated nodes get their static fields, which decides whether those are a caveat. */
  public enum StaticFields {
    /** Each incarnation has its own copy of the classes, as a process does. */
    SEPARATE,

    /** All nodes share the fields, which may cause anomalies that real processes would not have. */
    SHARED,

    /**
     * All nodes share the fields with the unit test that supplied the classes. A test may do that
     * on purpose, in order to inspect its nodes, so the fields withhold no verdict.
     */
    SHARED_WITH_TEST
  }

  /** The annotations of Quarkus's scheduler, an extension that a user's project may have. */
  private static final List<String> SCHEDULED =
      List.of("io.quarkus.scheduler.Scheduled", "io.quarkus.scheduler.Scheduled$Schedules");

  /** The caveats that hold however the nodes get their static fields. */
  private final List<Caveat> codeCaveats = new ArrayList<>();

  private final Set<UnsimulatedApi> usedApis = EnumSet.noneOf(UnsimulatedApi.class);

  /** The static fields that can hold a node's state. */
  private final List<StaticField> statefulFields = new ArrayList<>();

  /** The qualified names of the instance fields that the code is known never to read. */
  private Set<String> unreadFields = Set.of();

  private Optional<String> unseededCall = Optional.empty();

  private Inspection() {}

  /**
   * Inspects the code that a node with the given bean classes can reach. That includes the
   * application's beans that have a scheduled method, because every real node runs these methods,
   * even if its challenge does not inject the beans.
   */
  public static Inspection ofBeans(List<Class<?>> beanClasses) {
    Stream<Class<?>> scheduledBeans =
        ClassIndex.usingNamed(SCHEDULED, name -> true).stream()
            .filter(type -> !Challenge.class.isAssignableFrom(type));
    return of(Stream.concat(beanClasses.stream(), scheduledBeans).toList());
  }

  /** Inspects the code that the methods of some classes can reach. */
  public static Inspection of(List<Class<?>> roots) {
    ClassLoader loader = UserClasses.loaderOf(roots);
    Inspection inspection = new Inspection();
    try {
      ReachableCode code = new ReachableCode(roots, loader);
      inspection.findUnsimulatedCalls(code);
      inspection.findScheduledMethods(code);
      inspection.findStatefulFields(code, loader);
      inspection.unreadFields = code.unreadInstanceFields();
    } catch (IllegalArgumentException unknownFormat) {
      String description =
          "the simulator cannot read the challenge's classes; compile for an older Java release";
      inspection.codeCaveats.add(new Caveat(description, /* withholdsVerdict= */ false));
    }
    return inspection;
  }

  private void findUnsimulatedCalls(ReachableCode code) {
    for (ReachableCode.Call call : code.calls()) {
      for (UnsimulatedApi api : UnsimulatedApi.values()) {
        // One example of each kind is enough.
        if (!api.includes(call) || !usedApis.add(api)) {
          continue;
        }
        if (api == UnsimulatedApi.UNSEEDED_RANDOMNESS) {
          unseededCall = Optional.of(api.caveatFor(call).description());
        } else {
          codeCaveats.add(api.caveatFor(call));
        }
      }
    }
  }

  private void findScheduledMethods(ReachableCode code) {
    for (AnnotatedMethod method : code.annotatedMethods()) {
      if (method.annotation().matches(".*[.]Scheduled([$]Schedules)?")) {
        String description =
            "%s() has @Scheduled, but the simulator never calls it; use Scheduler.every"
                .formatted(method.name());
        codeCaveats.add(new Caveat(description));
      }
    }
  }

  private void findStatefulFields(ReachableCode code, ClassLoader loader) {
    for (StaticField field : code.usedFields()) {
      if (StaticState.canBeHeldBy(field, code.isAssigned(field), loader)) {
        statefulFields.add(field);
      }
    }
  }

  /** Returns the kinds of methods that the code calls and the simulator does not control. */
  public Set<UnsimulatedApi> usedApis() {
    return usedApis;
  }

  /** Describes a call for random numbers that no seed controls, with its line and the remedy. */
  public Optional<String> unseededCall() {
    return unseededCall;
  }

  /** Returns whether the code uses a static field that can hold a node's state. */
  public boolean hasStaticState() {
    return !statefulFields.isEmpty();
  }

  /** Returns whether the code reads an instance field, or the field's class was not inspected. */
  public boolean mayRead(Field field) {
    return !unreadFields.contains(field.getDeclaringClass().getName() + "." + field.getName());
  }

  /** Returns the ways in which simulated nodes with this code differ from real ones. */
  public List<Caveat> caveats(StaticFields staticFields) {
    List<Caveat> caveats = new ArrayList<>(codeCaveats);
    if (staticFields != StaticFields.SEPARATE) {
      boolean withholdsVerdict = staticFields == StaticFields.SHARED;
      for (StaticField field : statefulFields) {
        String description =
            ("all simulated nodes share the static field %s, although each process has its own;"
                    + " keep state in an instance field")
                .formatted(field);
        caveats.add(new Caveat(description, withholdsVerdict));
      }
    }
    return caveats;
  }
}
