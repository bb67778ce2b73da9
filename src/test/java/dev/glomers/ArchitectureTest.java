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
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.random.RandomGeneratorFactory;

/**
 * Enforces the two rules of the design: dependencies between packages point one way, and the
 * solutions are deterministic code that uses no thread, clock, randomness or I/O of its own.
 */
@AnalyzeClasses(locations = ArchitectureTest.Application.class)
class ArchitectureTest {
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

  /**
   * The allowed dependencies: each package, a colon, and the packages that it may use. A package
   * may use only packages that are listed below it, which rules out cycles.
   */
  private static final String ALLOWED_DEPENDENCIES =
      """
      cli: cli.module cli.sweep cli.test diagram limits maelstrom node page part processes processes.wasm report
          results runtime simulation
          explanation simulation.fault simulation.network simulation.search simulation.workload
          simulation.world
      cli.module: cli.sweep limits page part processes processes.wasm simulation simulation.fault
          simulation.workload simulation.world
      cli.test: cli.sweep page part processes simulation explanation simulation.network
          simulation.search simulation.workload
      cli.sweep: simulation.evidence page part protocol simulation explanation simulation.fault
          simulation.logging simulation.network simulation.search simulation.workload
      results: diagram page part protocol report simulation simulation.network simulation.workload
          simulation.workload.set
      page: diagram limits part protocol simulation explanation simulation.fault simulation.network
          simulation.workload
      diagram: explanation simulation.evidence simulation.network
      limits: gossip part
      report: protocol simulation.network simulation.workload
      maelstrom: part processes
      processes: processes.wasm protocol simulation.evidence simulation.fault simulation.network
          simulation.workload simulation.world
      processes.wasm:
      node: protocol runtime
      challenge.kafka: gossip protocol runtime
      challenge.textbook: protocol runtime
      challenge.txn: challenge gossip protocol runtime
      challenge: consensus gossip protocol runtime
      consensus: protocol runtime
      gossip: gossip.persistence gossip.scheduling gossip.logs gossip.peers protocol runtime
      gossip.persistence: gossip.logs protocol runtime
      gossip.scheduling: gossip.logs gossip.peers runtime
      gossip.peers: gossip.logs runtime
      gossip.logs: protocol runtime
      simulation.search: part simulation explanation simulation.fault simulation.network
          simulation.world
          simulation.workload
      explanation: part protocol simulation simulation.evidence simulation.network
          simulation.workload simulation.workload.transaction
      simulation: simulation.evidence part protocol runtime simulation.fault simulation.network simulation.workload
          simulation.workload.kafka simulation.workload.linkv simulation.workload.listappend
          simulation.workload.set simulation.workload.rwregister simulation.world simulation.injection
          simulation.workload.transaction simulation.inspection
      simulation.injection: part protocol runtime simulation.inspection
      simulation.inspection: part runtime
      simulation.fault: part simulation.network simulation.world
      simulation.workload.kafka: part protocol simulation.workload
      simulation.workload.linkv: part protocol simulation.workload
      simulation.workload.listappend: simulation.workload simulation.workload.transaction
      simulation.workload.set: part protocol simulation.workload
      simulation.workload.rwregister: protocol runtime simulation.workload
          simulation.workload.transaction
      simulation.workload.transaction: part protocol simulation.workload
      simulation.world: simulation.evidence protocol runtime simulation.network simulation.service simulation.workload
          simulation.logging
      simulation.logging: part runtime
      simulation.network: simulation.evidence part protocol simulation.workload
      simulation.evidence: protocol simulation.workload
      simulation.service: protocol
      simulation.workload: part protocol runtime
      runtime: protocol
      protocol: part
      part:
      """;

  @ArchTest
  static void packagesUseOnlyTheirAllowedDependencies(JavaClasses classes) {
    Map<String, Set<String>> used = new TreeMap<>();
    for (JavaClass type : classes) {
      Set<String> dependencies = used.computeIfAbsent(packageOf(type), unused -> new TreeSet<>());
      type.getDirectDependenciesFromSelf().stream()
          .map(dependency -> dependency.getTargetClass().getBaseComponentType())
          .filter(target -> target.getPackageName().startsWith(ROOT))
          .map(ArchitectureTest::packageOf)
          .filter(name -> !name.equals(packageOf(type)))
          .forEach(dependencies::add);
    }
    Set<String> above = new HashSet<>();
    for (String line : ALLOWED_DEPENDENCIES.replaceAll("\n +", " ").lines().toList()) {
      String name = line.substring(0, line.indexOf(':'));
      List<String> below = List.of(line.substring(name.length() + 1).strip().split(" "));
      above.add(name);
      assertThat(below)
          .as("dependencies of %s, which must be listed below it", name)
          .doesNotContainAnyElementsOf(above);
      assertThat(used.remove(name)).as("packages that %s uses", name).isSubsetOf(below);
    }
    assertThat(used).as("packages that are missing from ALLOWED_DEPENDENCIES").isEmpty();
  }

  private static String packageOf(JavaClass type) {
    return type.getPackageName().substring(ROOT.length());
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
   * Four kinds of cycles are intended: a workload and its checker share message types, Raft's roles
   * hand over to each other, the JSON binding reads records that may contain raw JSON, and the fast
   * binding hands values to Jackson's mapper or to a sorter, which may hand parts back.
   */
  @ArchTest
  static final ArchRule classesFormNoUnintendedDependencyCycles =
      slices()
          .assignedFrom(
              new SliceAssignment() {
                @Override
                public SliceIdentifier getIdentifierOf(JavaClass type) {
                  return type.getName().matches(".*[.](workload|consensus)[.].*")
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
          .ignoreDependency(nameMatching(".*[.]Binding.*"), nameMatching(".*[.]Json"))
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
