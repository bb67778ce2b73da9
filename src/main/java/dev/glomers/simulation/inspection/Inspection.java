package dev.glomers.simulation.inspection;

import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.inspection.ReachableCode.MethodAnnotation;
import dev.glomers.simulation.inspection.ReachableCode.StaticField;
import dev.glomers.support.index.ClassIndex;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The findings in the code that the nodes of one challenge can reach.
 *
 * @param unsimulatedCode the uses of real time, of other threads and of the global container
 * @param staticFields the qualified names of the static fields that can hold state
 * @param usedApis the kinds of methods that occur in {@code unsimulatedCode}
 */
public record Inspection(
    List<Caveat> unsimulatedCode, List<String> staticFields, Set<UnsimulatedApi> usedApis) {
  /** The annotations of Quarkus's scheduler, an extension that a user's project may have. */
  private static final List<String> SCHEDULED =
      List.of("io.quarkus.scheduler.Scheduled", "io.quarkus.scheduler.Scheduled$Schedules");

  /**
   * Inspects the code that some classes can reach.
   *
   * @param roots the class of the challenge, and those of the node's other beans
   * @param loader can see all of these classes
   */
  public static Inspection of(List<Class<?>> roots, ClassLoader loader) {
    try {
      return of(new ReachableCode(roots, loader), loader);
    } catch (IllegalArgumentException unknownVersion) {
      String description =
          "the simulator cannot read the challenge's classes (%s); compile for an older Java release"
              .formatted(unknownVersion.getMessage());
      return new Inspection(
          List.of(new Caveat(description, /* withholdsVerdict= */ false)), List.of(), Set.of());
    }
  }

  private static Inspection of(ReachableCode code, ClassLoader loader) {
    List<Caveat> unsimulatedCode = new ArrayList<>();
    Set<UnsimulatedApi> usedApis = EnumSet.noneOf(UnsimulatedApi.class);
    for (ReachableCode.Call call : code.calls()) {
      for (UnsimulatedApi api : UnsimulatedApi.values()) {
        // One example of each kind is enough.
        if (api.includes(call) && usedApis.add(api)) {
          unsimulatedCode.add(api.caveatFor(call));
        }
      }
    }
    for (MethodAnnotation annotation : code.annotations()) {
      if (annotation.className().matches(".*[.]Scheduled([$]Schedules)?")) {
        unsimulatedCode.add(
            new Caveat(
                annotation.method()
                    + "() has @Scheduled, but the simulator never calls it; use Scheduler.every"));
      }
    }
    List<String> staticFields =
        code.usedFields().stream()
            .filter(field -> StaticState.canBeHeldBy(field, code, loader))
            .map(StaticField::toString)
            .toList();
    return new Inspection(unsimulatedCode, staticFields, usedApis);
  }

  /**
   * Returns the application's beans, other than challenges, that have a scheduled method. Every
   * real node runs these methods, even if its challenge does not inject the beans.
   */
  public static List<Class<?>> scheduledBeans() {
    return ClassIndex.usingNamed(SCHEDULED, name -> true).stream()
        .filter(type -> !Challenge.class.isAssignableFrom(type))
        .toList();
  }

  /**
   * Returns the caveats for nodes that share their static fields.
   *
   * @param isUnitTest whether a test has supplied the classes. A test may share a field with its
   *     nodes on purpose, in order to inspect them, so the fields then withhold no verdict.
   */
  public List<Caveat> caveatsWithSharedFields(boolean isUnitTest) {
    List<Caveat> caveats = new ArrayList<>(unsimulatedCode);
    for (String field : staticFields) {
      String description =
          "all simulated nodes share the static field %s, although each process has its own;"
              + " keep state in an instance field";
      caveats.add(new Caveat(description.formatted(field), /* withholdsVerdict= */ !isUnitTest));
    }
    return caveats;
  }
}
