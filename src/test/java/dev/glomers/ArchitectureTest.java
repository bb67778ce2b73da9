package dev.glomers;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.glomers.runtime.Challenge;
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

/** The boundaries of the design: arrows point down only, and a challenge is plain Java. */
@AnalyzeClasses(packages = "dev.glomers", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {
  private static final String ROOT = "dev.glomers.";

  private static final String[] PLAIN = {
    "dev.glomers.challenge..", "dev.glomers.gossip..", "dev.glomers.consensus.."
  };

  /** Members of the JDK that let the world in; the rest of their classes is harmless. */
  private static final Set<String> WORLD =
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

  /** All packages, each with those that it uses. None uses one that stands above it. */
  private static final String PACKAGES =
      """
      cli: cli.sweep cli.test limits maelstrom node page part processes report runtime simulation
          simulation.cause simulation.fault simulation.network simulation.search simulation.workload
      cli.test: cli.sweep page part processes simulation simulation.cause simulation.network
          simulation.search simulation.workload
      cli.sweep: page part protocol simulation simulation.cause simulation.fault
          simulation.network simulation.search simulation.workload
      page: limits part protocol simulation simulation.cause simulation.fault simulation.network
          simulation.workload
      limits: gossip part
      report: protocol simulation.network simulation.workload
      maelstrom: part processes
      processes: simulation.evidence protocol simulation.fault simulation.network simulation.workload simulation.world
      node: protocol runtime
      challenge.kafka: gossip protocol runtime
      challenge.txn: challenge gossip protocol runtime
      challenge: consensus gossip protocol runtime
      consensus: protocol runtime
      gossip: gossip.backup gossip.exchange gossip.logs gossip.peers protocol runtime
      gossip.backup: gossip.logs protocol runtime
      gossip.exchange: gossip.logs gossip.peers runtime
      gossip.peers: gossip.logs runtime
      gossip.logs: protocol runtime
      simulation.search: part simulation simulation.cause simulation.fault simulation.network
          simulation.workload
      simulation.cause: simulation.evidence part protocol simulation simulation.network simulation.workload
      simulation: simulation.evidence part protocol runtime simulation.fault simulation.network simulation.workload
          simulation.workload.kafka simulation.workload.linkv simulation.workload.listappend
          simulation.workload.set simulation.workload.txn simulation.world
      simulation.fault: part simulation.network simulation.world
      simulation.workload.kafka: part protocol simulation.workload
      simulation.workload.linkv: part protocol simulation.workload
      simulation.workload.listappend: simulation.workload simulation.workload.transaction
      simulation.workload.set: part protocol simulation.workload
      simulation.workload.txn: protocol runtime simulation.workload
          simulation.workload.transaction
      simulation.workload.transaction: part protocol simulation.workload
      simulation.world: simulation.evidence protocol runtime simulation.network simulation.service simulation.workload
      simulation.network: protocol simulation.workload
      simulation.evidence: protocol simulation.workload
      simulation.service: protocol
      simulation.workload: part protocol runtime
      part:
      runtime: protocol
      protocol:
      """;

  @ArchTest
  static void arrowsPointDownOnly(JavaClasses classes) {
    Map<String, Set<String>> used = new TreeMap<>();
    for (JavaClass each : classes) {
      Set<String> others = used.computeIfAbsent(place(each), any -> new TreeSet<>());
      each.getDirectDependenciesFromSelf().stream()
          .map(dependency -> dependency.getTargetClass().getBaseComponentType())
          .filter(target -> target.getPackageName().startsWith(ROOT))
          .map(ArchitectureTest::place)
          .filter(place -> !place.equals(place(each)))
          .forEach(others::add);
    }
    Set<String> above = new HashSet<>();
    for (String line : PACKAGES.replaceAll("\n +", " ").lines().toList()) {
      String place = line.substring(0, line.indexOf(':'));
      List<String> below = List.of(line.substring(place.length() + 1).strip().split(" "));
      above.add(place);
      assertThat(below).as("below " + place).doesNotContainAnyElementsOf(above);
      assertThat(used.remove(place)).as("used by " + place).isSubsetOf(below);
    }
    assertThat(used).as("packages without a line").isEmpty();
  }

  private static String place(JavaClass each) {
    return each.getPackageName().substring(ROOT.length());
  }

  /** The browser has neither picocli nor much reflection. */
  @ArchTest
  static final ArchRule onlyTheCommandLineKnowsPicocli =
      noClasses()
          .that()
          .resideOutsideOfPackage("dev.glomers.cli..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("picocli..");

  /**
   * Three circles are as they should be: a workload and its checker share messages, Raft's roles
   * take turns, and JSON is read as records that may have JSON in them.
   */
  @ArchTest
  static final ArchRule noOtherClassesFormACircle =
      slices()
          .assignedFrom(
              new SliceAssignment() {
                @Override
                public SliceIdentifier getIdentifierOf(JavaClass each) {
                  return each.getName().matches(".*[.](workload|consensus)[.].*")
                      ? SliceIdentifier.ignore()
                      : SliceIdentifier.of(each.getName().replaceAll("\\$.*", ""));
                }

                @Override
                public String getDescription() {
                  return "files";
                }
              })
          .should()
          .beFreeOfCycles()
          .ignoreDependency(nameMatching(".*[.]Binding.*"), nameMatching(".*[.]Json"));

  @ArchTest
  static final ArchRule challengesKnowNothingOfEachOther =
      slices()
          .assignedFrom(
              new SliceAssignment() {
                @Override
                public SliceIdentifier getIdentifierOf(JavaClass each) {
                  String challenge = challenge(each);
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
  static final ArchRule whatChallengesShareKnowsNoneOfThem =
      noClasses()
          .that()
          .resideInAPackage("dev.glomers.challenge")
          .and(describe("are shared", each -> challenge(each).isEmpty()))
          .should()
          .dependOnClassesThat(describe("are a challenge's", each -> !challenge(each).isEmpty()));

  /** The file or the package of the challenge that a class belongs to; empty if it is shared. */
  private static String challenge(JavaClass each) {
    String place = each.getPackageName();
    if (!place.equals("dev.glomers.challenge")) {
      return place.startsWith("dev.glomers.challenge.") ? place.split("\\.")[3] : "";
    }
    JavaClass file = each;
    while (file.getEnclosingClass().isPresent()) {
      file = file.getEnclosingClass().get();
    }
    return file.isAssignableTo(Challenge.class) ? file.getSimpleName() : "";
  }

  @ArchTest
  static final ArchRule challengesKnowNoThreadNorLock =
      noClasses()
          .that()
          .resideInAnyPackage(PLAIN)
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
          // CompletableFuture's *Async methods run on the common pool
          .orShould()
          .accessTargetWhere(
              describe("run elsewhere", access -> access.getTarget().getName().endsWith("Async")));

  @ArchTest
  static final ArchRule challengesTakeTimeAndChanceFromTheScheduler =
      noClasses()
          .that()
          .resideInAnyPackage(PLAIN)
          .should()
          .dependOnClassesThat()
          .areAssignableTo(Random.class)
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(SplittableRandom.class, RandomGeneratorFactory.class, Clock.class)
          .orShould()
          .accessTargetWhere(describe("reach for the world", ArchitectureTest::reachesForTheWorld));

  @ArchTest
  static final ArchRule challengesKnowNoFramework =
      noClasses()
          .that()
          .resideInAnyPackage(PLAIN)
          .should()
          // Of SmallRye a challenge may use what describes its properties
          .dependOnClassesThat(
              resideInAnyPackage(
                      "io.quarkus..", "io.smallrye..", "picocli..", "java.io..", "java.nio..")
                  .and(resideOutsideOfPackage("io.smallrye.config")));

  private static boolean reachesForTheWorld(JavaAccess<?> access) {
    String owner = access.getTargetOwner().getName();
    String member = access.getTarget().getName();
    return WORLD.contains(owner + "." + member)
        || (owner.startsWith("java.time.") && member.equals("now"));
  }
}
