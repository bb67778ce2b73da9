package dev.glomers.session.beans;

import static dev.glomers.session.beans.QuarkusStarter.LINE_OF_STATEMENTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Suite;
import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.Row;
import dev.glomers.explanation.recording.FieldChange;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.Figures;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.session.simulate.LargeRun;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.error.UserError;
import dev.glomers.workload.evidence.SourceLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class QuickBuildTest {
  private QuarkusStarter starter;

  @BeforeEach
  void writeStarter(@TempDir Path directory) throws IOException {
    starter = QuarkusStarter.writeTo(directory);
    // One bean compiles faster than six.
    for (String name : List.of("UniqueIds", "Broadcast", "Counter", "Kafka", "Txn")) {
      Files.delete(starter.sourceOf(name + "Node"));
    }
  }

  private static Simulation shortEchoTest() {
    Part part = Parts.find().get("1");
    return Simulation.of(part, part.tests().get(0).but().timeLimit(1).build());
  }

  private Run simulateEcho() throws Exception {
    return QuickBuild.runWith(starter.project(), () -> shortEchoTest().run(1));
  }

  @Test
  void projectInheritsTheOfficialTestsButNothingOfOurSolutions() throws IOException {
    Parts ours = Parts.find();
    List<Part> parts =
        QuickBuild.runWithConfiguration(
            starter.project(),
            () -> {
              List<Part> all = Parts.find().matching("all");
              all.forEach(Part::tests);
              return all;
            });

    assertThat(parts).hasSize(14);
    for (Part part : parts) {
      assertThat(part.tests()).isEqualTo(ours.get(part.name()).tests());
      assertThat(part.limit()).isEqualTo(ours.get(part.name()).limit());
      assertThat(part.goal()).isEqualTo(Figures.NONE);
      assertThat(part.challenge()).startsWith("my-");
    }
  }

  @Test
  void partWithATestOfItsOwnInheritsNothing() throws IOException {
    starter.addProperties("%3c-broadcast.glomers.part.workload=broadcast");

    assertThat(
            QuickBuild.runWithConfiguration(
                starter.project(), () -> Parts.find().get("3c").tests().get(0).nemesis()))
        .isEmpty();
  }

  @Test
  void helperBeanGetsThePartsPropertyAndLogsUnderItsOwnName() throws Exception {
    starter.write(
        "Greeter",
        """
        @ApplicationScoped final class Greeter {
          final String word;
          Greeter(@ConfigProperty(name = "word") String word) { this.word = word; }
          void greet() { Log.infof("%s %d", word, 7L); List.of("again").forEach(Log::warn); }
        }
        """);
    starter.writeEcho("@Inject Greeter greeter;", "greeter.greet();");
    starter.addProperties("word=shared\n%1-echo.word=hello");

    Run run = simulateEcho();

    assertThat(run.anomalies()).isEmpty();
    assertThat(String.join("\n", run.log()))
        .contains("INFO  [org.acm.Greeter] hello 7", "WARN  [org.acm.Greeter] again");
  }

  @Test
  void applicationScopedBeanIsInjectedAsAProxy() throws Exception {
    starter.write(
        "Helper",
        "@ApplicationScoped class Helper { Scheduler s; Helper(Scheduler s) { this.s = s; } }");
    starter.writeEcho("@Inject Helper helper;", "Log.info(\"field is \" + helper.s);");

    assertThat(simulateEcho().log().get(0)).contains("field is null");
  }

  /** Each case needs a compilation, so the quick suite has one case for each message. */
  static Collection<RefusedWiring> refusedWirings() {
    Map<String, RefusedWiring> byMessage = new LinkedHashMap<>();
    RefusedWiring.all().forEach(wiring -> byMessage.putIfAbsent(wiring.message(), wiring));
    return Suite.choose(byMessage.values(), RefusedWiring.all());
  }

  /** {@code QuarkusProjectIT} shows that Quarkus refuses each of these. */
  @ParameterizedTest
  @MethodSource("refusedWirings")
  void wiringThatQuarkusRefusesIsRefusedBeforeTheRun(RefusedWiring wiring) throws Exception {
    wiring.addTo(starter);

    assertThatThrownBy(() -> QuickBuild.runWith(starter.project(), QuickBuildTest::shortEchoTest))
        .isInstanceOf(UserError.class)
        .hasMessageContaining(wiring.message());
  }

  @Test
  void wiringThatQuarkusAcceptsIsNotRefused() throws Exception {
    starter.write("Extra", RefusedWiring.ACCEPTED_LOOKALIKES);
    starter.writeEcho("", "");

    assertThat(simulateEcho().anomalies()).isEmpty();
  }

  @Test
  void fileThatMacOsKeepsBesideASourceIsIgnored() throws Exception {
    starter.writeEcho("", "");
    Files.write(starter.sourceOf("._EchoNode"), new byte[] {0, 5, 22, 7});

    assertThat(simulateEcho().anomalies()).isEmpty();
  }

  @Test
  void exceptionInStartIsTheCause() throws Exception {
    starter.writeEcho("", "");
    starter.replaceIn(
        "src/main/java/org/acme/EchoNode.java",
        "on.request(",
        "cluster.peers().get(0); on.request(");

    assertThat(simulateEcho().gravestAnomaly().toString())
        .contains("no-init", "start threw", "EchoNode.java:9");
  }

  @Test
  @Tag("long")
  void endlessStaticInitializerIsReportedAtItsLine() throws Exception {
    starter.writeEcho(
        "static List<Long> all = new ArrayList<>(); static { while (all.isEmpty()) {} }",
        "all.clear();");

    assertThat(simulateEcho().gravestAnomaly().toString()).contains("blocked", "EchoNode.java:8");
  }

  @Test
  void misspelledStoreIsRefusedWithTheNamesOfTheStores() throws Exception {
    starter.writeEcho("@Inject @Store(\"seqkv\") KvClient kv;", "");

    assertThatThrownBy(this::simulateEcho).hasMessageContaining("needs @Store(\"seq-kv\")");
  }

  @ParameterizedTest
  @CsvSource({"%3e.broadcast.batch-delay=1s, 3e-broadcast", "%1-ecko.glomers.challenge=x, 1-echo"})
  void profileThatOnlyResemblesAPartIsRefused(String line, String part) throws Exception {
    Files.writeString(starter.project().resources().resolve("application.properties"), line);

    assertThatThrownBy(this::simulateEcho).hasMessageContaining("did you mean %" + part + "?");
  }

  @Test
  void deletedClassIsGoneFromTheNextBuild() throws Exception {
    starter.write("Helper", "class Helper {}");
    starter.writeEcho("", "new Helper();");
    assertThat(simulateEcho().anomalies()).isEmpty();

    Files.delete(starter.sourceOf("Helper"));

    assertThatThrownBy(this::simulateEcho)
        .isInstanceOfSatisfying(
            BuildFailure.class,
            failure ->
                assertThat(String.join("\n", failure.output()))
                    .containsOnlyOnce(LINE_OF_STATEMENTS + ": error: cannot find symbol"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ended   | System.exit(0);
          ended   | Runtime.getRuntime().halt(0);
          ended   | echo(request);
          blocked | List.of(new CompletableFuture<>()).forEach(CompletableFuture::join);
          blocked | while (request != null) { try { request.echo(); } catch (Throwable t) {} }
          """)
  void handlerThatWouldEndOrHangTheWorkbenchIsReportedAtItsLine(String kind, String statements)
      throws Exception {
    starter.writeEcho("", statements);

    assertThat(simulateEcho().anomalies().get(0).toString()).contains(kind, "EchoNode.java:");
  }

  @Test
  void constructorThatExitsIsReportedToo() throws Exception {
    starter.writeEcho("EchoNode() { System.exit(1); }", "");

    assertThat(simulateEcho().anomalies().get(0).toString()).contains("ended", "EchoNode.java:8");
  }

  @Test
  void explanationShowsTheFieldsThatAMessageChangedAndCallsNoMethodOfTheUser() throws Exception {
    starter.write(
        "Stats",
        """
        @ApplicationScoped class Stats {
          Map<String, List<Item>> byKind = new HashMap<>();
          record Item(int number) { public String toString() { System.exit(1); return ""; } }
          void add() { byKind.computeIfAbsent("echo", k -> new ArrayList<>()).add(new Item(7)); }
        }
        """);
    starter.writeEcho(
        "@Inject Stats stats; @Inject MessageBus bus; int count; String unchanged = \"\";",
        "count++; stats.add(); request = new EchoBody(Json.NULL);");

    List<Row> rows =
        QuickBuild.runWith(
            starter.project(),
            () -> Explainer.explain(shortEchoTest(), 1, Figures.NONE).orElseThrow().rows());

    assertThat(((Row.Message) rows.get(0)).changedFields())
        .containsExactly("count = 1 (was 0)", "Stats.byKind[\"echo\"] = [(number=7)]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          request = new EchoBody(wrong());                     | return Json.of(7); // the helper
          if (request != null) throw new RpcException(11, ""); | throw new
          """)
  void replyCitesTheExitThatMadeIt(String statement, String citedText) throws Exception {
    starter.writeEcho(
        "Json wrong() {\nreturn Json.of(7); // the helper\n}",
        "\n" + statement.replace("RpcException(11", "dev.glomers.protocol.RpcException(11") + "\n");

    Explanation explanation =
        QuickBuild.runWith(
            starter.project(),
            () -> Explainer.explain(shortEchoTest(), 1, Figures.NONE).orElseThrow());

    SourceLine cited = ((Row.Message) explanation.rows().get(1)).stack().get(0);
    Path file = starter.root().resolve("src/main/java").resolve(cited.path());
    assertThat(Files.readAllLines(file).get(cited.number() - 1)).contains(citedText);
  }

  @Test
  void largeRunShowsTheSameFieldsAndExitsAsASmallRun() throws Exception {
    starter.writeEcho(
        "int count; Json wrong() {\nreturn Json.of(7);\n}",
        "if (++count == 3) request = new EchoBody(wrong());");

    List<Explanation> explanations =
        QuickBuild.runWith(
            starter.project(),
            () ->
                List.of(
                    LargeRun.record(shortEchoTest(), 1).explain(Figures.NONE).orElseThrow(),
                    Explainer.explain(shortEchoTest(), 1, Figures.NONE).orElseThrow()));

    assertThat(explanations.get(0)).isEqualTo(explanations.get(1));
    assertThat(explanations.get(0).rows().toString()).contains("count = 3 (was 2)");
  }

  @Test
  void readingTheFieldsChangesNoMessage() throws Exception {
    // Reading this map by key would change its order, and so the next reply.
    starter.writeEcho(
        "Map<Integer, Integer> recent = new LinkedHashMap<>(4, 1, true); int count;",
        "recent.put(count++ * 7 % 3, count); request = new EchoBody(Json.of(recent.toString()));");
    Transcript plain = new Transcript();
    Transcript withFields = Transcript.withFields();

    QuickBuild.runWith(
        starter.project(),
        () -> List.of(shortEchoTest().run(1, plain), shortEchoTest().run(1, withFields)));

    assertThat(withFields.messages().stream().map(message -> message.bodyText()))
        .containsExactlyElementsOf(
            plain.messages().stream().map(message -> message.bodyText()).toList());
    assertThat(withFields.messages()).anyMatch(message -> !message.changedFields().isEmpty());
    assertThat(plain.messages()).allMatch(message -> message.changedFields().isEmpty());
  }

  @Test
  void longCollectionShowsItsEndAndTheNumberOfOtherElements() throws Exception {
    starter.writeEcho(
        "List<Integer> all = new ArrayList<>();",
        "for (int i = 0; i < 500; i++) all.add(i); request = new EchoBody(Json.NULL);");
    Transcript transcript = Transcript.withFields();

    QuickBuild.runWith(starter.project(), () -> shortEchoTest().run(1, transcript));

    assertThat(transcript.messages().stream().flatMap(each -> each.changedFields().stream()))
        .first()
        .extracting(FieldChange::describe)
        .isEqualTo("all = [490 more, 490, 491, 492, 493, 494, 495, 496, 497, 498, 499]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          io.quarkus.jackson     | @io.quarkus.jackson.JacksonMixin(String.class) class Extra {}
          io.quarkus.arc.profile | @io.quarkus.arc.profile.IfBuildProfile("x") class Extra {}
          the ObjectMapper       | class Extra { @Singleton com.fasterxml.jackson.databind.ObjectMapper m() { return null; } }
          """)
  void classThatNeedsQuarkusRulesOutAQuickBuild(String reason, String code) throws IOException {
    starter.write("Extra", code);

    assertNeedsFullBuild(reason);
  }

  @Test
  void buildTimePropertyRulesOutAQuickBuild() throws IOException {
    starter.addProperties("%1-echo.quarkus.jackson.serialization-inclusion=non-null");

    assertNeedsFullBuild("quarkus.jackson.serialization-inclusion");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <build>           | <dependencies> | <build/><dependencies>
          quarkus-scheduler | <dependencies> | <dependencies><dependency><groupId>io.quarkus</groupId><artifactId>quarkus-scheduler</artifactId></dependency>
          """)
  void pomThatNeedsMavenRulesOutAQuickBuild(String reason, String text, String replacement)
      throws IOException {
    starter.replaceIn("pom.xml", text, replacement);

    assertNeedsFullBuild(reason);
  }

  /** {@code quarkus.md} names the first release that ASM does not know. */
  @Test
  @EnabledForJreRange(minVersion = 27)
  void releaseThatIsNewerThanAsmRulesOutAQuickBuild() throws IOException {
    starter.replaceIn("pom.xml", "release>17<", "release>27<");

    assertNeedsFullBuild("an older maven.compiler.release");
  }

  private void assertNeedsFullBuild(String reason) {
    assertThatThrownBy(this::simulateEcho)
        .isInstanceOf(QuickBuild.NotPossibleException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void projectIsFoundFromASubdirectoryUnlessAFileNamesOtherPrograms() throws IOException {
    Path below = starter.root().resolve("src/main");
    assertThat(BeanProject.find(below)).contains(starter.project());
    assertThat(BeanProject.find(Path.of("").toAbsolutePath())).as("Glomers itself").isEmpty();

    Files.writeString(starter.root().resolve("glomers.properties"), "bin=target/nodes/1-echo");

    assertThat(BeanProject.find(below)).isEmpty();
  }
}
