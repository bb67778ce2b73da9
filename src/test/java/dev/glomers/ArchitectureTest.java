package dev.glomers;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.glomers.runtime.Challenge;
import io.smallrye.config.ConfigMapping;
import jakarta.enterprise.context.NormalScope;
import jakarta.inject.Scope;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;

/**
 * Enforces the two rules of the design: dependencies between packages point one way, and the
 * solutions are deterministic code that uses no thread, clock, randomness or I/O of its own.
 */
@AnalyzeClasses(locations = ArchitectureTest.Application.class)
public class ArchitectureTest {
  /** Names the application's classes directly, which is faster than a search of the class path. */
  static final class Application implements LocationProvider {
    @Override
    public Set<Location> get(Class<?> test) {
      return Set.of(Location.of(Path.of("target/classes")));
    }
  }

  private static final String ROOT = "dev.glomers.";

  /** The packages of the solutions, which must run unchanged in the simulator and the browser. */
  private static final String[] SOLUTION_PACKAGES = {
    "dev.glomers.challenge..", "dev.glomers.gossip..", "dev.glomers.consensus.."
  };

  /**
   * Members of the JDK that do I/O or are nondeterministic, in classes that are otherwise allowed.
   */
  private static final Set<String> FORBIDDEN_JDK_MEMBERS =
      Set.of(
          "java.lang.Math.random",
          "java.lang.System.console",
          "java.lang.System.currentTimeMillis",
          "java.lang.System.err",
          "java.lang.System.exit",
          "java.lang.System.getenv",
          "java.lang.System.getProperty",
          "java.lang.System.in",
          "java.lang.System.nanoTime",
          "java.lang.System.out",
          "java.util.Collections.shuffle",
          "java.util.UUID.randomUUID",
          "java.util.random.RandomGenerator.getDefault",
          "java.util.random.RandomGenerator.of");

  /** The layers of the workbench, from the top. */
  public static final List<String> WORKBENCH =
      List.of(
          "cli",
          "check",
          "session",
          "testing",
          "nativeimage",
          "output",
          "sweep",
          "spec",
          "explanation",
          "guest",
          "simulation",
          "workload",
          "history",
          "injection");

  /** The layers that a node's process may load, from the top. All are below the workbench. */
  private static final List<String> NODE =
      List.of(
          "startup",
          "node",
          "challenge",
          "gossip",
          "consensus",
          "runtime.host",
          "runtime",
          "runtime.watchdog",
          "part",
          "config",
          "protocol",
          "support");

  /** {@code Main} is above all layers. */
  private static final List<String> LAYERS =
      Stream.of(List.of("Main"), WORKBENCH, NODE).flatMap(List::stream).toList();

  @ArchTest
  static void noLayerDependsOnAHigherOne(JavaClasses classes) {
    assertThat(
            classes.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(
                    dependency ->
                        dependency.getTargetClass().getPackageName().startsWith("dev.glomers"))
                .filter(
                    dependency ->
                        depth(dependency.getTargetClass()) < depth(dependency.getOriginClass())))
        .isEmpty();
  }

  /** Returns the index of a class's layer, which is the longest one that contains the class. */
  private static int depth(JavaClass type) {
    String name = type.getBaseComponentType().getName() + ".";
    return LAYERS.stream()
        .filter(layer -> name.startsWith(ROOT + layer + "."))
        .max(Comparator.comparing(String::length))
        .map(LAYERS::indexOf)
        .orElseThrow(() -> new AssertionError(type.getName() + " belongs to no layer"));
  }

  /** A node loads every bean and mapping of the application, whether or not it uses them. */
  @ArchTest
  static final ArchRule theWorkbenchDeclaresNoBeanOrMapping =
      noClasses()
          .that()
          .resideInAnyPackage(withSubpackages(WORKBENCH))
          .should()
          .beMetaAnnotatedWith(Scope.class)
          .orShould()
          .beMetaAnnotatedWith(NormalScope.class)
          .orShould()
          .beAnnotatedWith(ConfigMapping.class);

  @ArchTest
  static final ArchRule theWorkbenchUsesNoSolution =
      noClasses()
          .that()
          .resideInAnyPackage(withSubpackages(WORKBENCH))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(SOLUTION_PACKAGES);

  @ArchTest
  static final ArchRule packagesFormNoDependencyCycles =
      slices().matching("dev.glomers.(**)").should().beFreeOfCycles();

  private static String[] withSubpackages(List<String> names) {
    return names.stream().map(name -> ROOT + name + "..").toArray(String[]::new);
  }

  /** Code outside the command line is also compiled for the browser, where picocli cannot run. */
  @ArchTest
  static final ArchRule onlyTheCommandLineDependsOnPicocli =
      noClasses()
          .that()
          .resideOutsideOfPackage("dev.glomers.cli..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("picocli..");

  /**
   * Five kinds of cycles are intended: a workload and its checker share message types, an operation
   * prints itself with OperationText, Raft's roles hand over to each other, Json converts itself
   * with the binding that reads and writes it, and the fast binding hands values to Jackson's
   * mapper or to a sorter, which may hand parts back.
   */
  @ArchTest
  static final ArchRule classesFormNoUnintendedDependencyCycles =
      slices()
          .assignedFrom(
              new SliceAssignment() {
                @Override
                public SliceIdentifier getIdentifierOf(JavaClass type) {
                  return type.getName().matches(".*[.](workload|history|consensus)[.].*")
                      ? SliceIdentifier.ignore()
                      : SliceIdentifier.of(type.getName().replaceAll("\\$.*", ""));
                }

                @Override
                public String getDescription() {
                  return "files";
                }
              })
          .should()
          .beFreeOfCycles()
          .ignoreDependency(
              nameMatching(".*[.]Json"), nameMatching(".*[.](JsonWriter|ValueReaders)"))
          .ignoreDependency(alwaysTrue(), nameMatching(".*[.](MapperFallback|StableOrder)"));

  @ArchTest
  static final ArchRule challengesDoNotDependOnEachOther =
      slices()
          .assignedFrom(
              new SliceAssignment() {
                @Override
                public SliceIdentifier getIdentifierOf(JavaClass type) {
                  String challenge = challengeOf(type);
                  return challenge.isEmpty()
                      ? SliceIdentifier.ignore()
                      : SliceIdentifier.of(challenge);
                }

                @Override
                public String getDescription() {
                  return "challenges";
                }
              })
          .should()
          .notDependOnEachOther();

  @ArchTest
  static final ArchRule sharedChallengeCodeDependsOnNoParticularChallenge =
      noClasses()
          .that()
          .resideInAPackage("dev.glomers.challenge")
          .and(describe("are shared", type -> challengeOf(type).isEmpty()))
          .should()
          .dependOnClassesThat(
              describe("belong to one challenge", type -> !challengeOf(type).isEmpty()));

  /**
   * Returns the name of the challenge that a class belongs to, or an empty text for shared code.
   */
  private static String challengeOf(JavaClass type) {
    String name = type.getPackageName();
    // Each textbook solution is self-contained, so it counts as a challenge of its own.
    if (!name.equals("dev.glomers.challenge") && !name.equals("dev.glomers.challenge.textbook")) {
      return name.startsWith("dev.glomers.challenge.") ? name.split("\\.", -1)[3] : "";
    }
    JavaClass topLevel = type;
    while (topLevel.getEnclosingClass().isPresent()) {
      topLevel = topLevel.getEnclosingClass().get();
    }
    return topLevel.isAssignableTo(Challenge.class) ? topLevel.getName() : "";
  }

  @ArchTest
  static final ArchRule solutionsUseNoThreadsOrLocks =
      noClasses()
          .that()
          .resideInAnyPackage(SOLUTION_PACKAGES)
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(Thread.class, ThreadLocal.class, Timer.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(Executor.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(ForkJoinTask.class)
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(Executors.class, ForkJoinPool.class)
          .orShould()
          .dependOnClassesThat()
          .resideInAPackage("java.util.concurrent.locks..")
          // The *Async methods of CompletableFuture run on the common pool.
          .orShould()
          .accessTargetWhere(
              describe(
                  "run on another thread",
                  access -> access.getTarget().getName().endsWith("Async")));

  @ArchTest
  static final ArchRule solutionsGetTimeAndRandomnessOnlyFromTheScheduler =
      noClasses()
          .that()
          .resideInAnyPackage(SOLUTION_PACKAGES)
          .should()
          .dependOnClassesThat()
          .areAssignableTo(Random.class)
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(SplittableRandom.class, RandomGeneratorFactory.class, Clock.class)
          .orShould()
          .accessTargetWhere(
              describe("do I/O or are nondeterministic", ArchitectureTest::isForbiddenAccess));

  @ArchTest
  static final ArchRule solutionsUseNoFrameworkOrFileApi =
      noClasses()
          .that()
          .resideInAnyPackage(SOLUTION_PACKAGES)
          .should()
          // A solution may use SmallRye's annotations to declare its properties, and may log.
          .dependOnClassesThat(
              resideInAnyPackage(
                      "io.quarkus..", "io.smallrye..", "picocli..", "java.io..", "java.nio..")
                  .and(resideOutsideOfPackages("io.smallrye.config", "io.quarkus.logging")));

  private static boolean isForbiddenAccess(JavaAccess<?> access) {
    String owner = access.getTargetOwner().getName();
    String member = access.getTarget().getName();
    return FORBIDDEN_JDK_MEMBERS.contains(owner + "." + member)
        || (owner.startsWith("java.time.") && member.equals("now"));
  }
}
