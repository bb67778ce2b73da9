package dev.glomers.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.host.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class KvClientTest {
  private final TestScheduler scheduler = new TestScheduler();
  private final TestNode node = new TestNode(scheduler).start((cluster, on) -> {});
  private final KvClient kv = new KvClient("lin-kv", node.bus(), scheduler);
  private int lastRepliedMsgId;

  /** Delivers the store's reply to the oldest request that was neither replied to nor skipped. */
  private void reply(String body) {
    node.receive("lin-kv", body + ",'in_reply_to':" + ++lastRepliedMsgId);
  }

  /** Leaves the next request without a reply. */
  private void skipRequest() {
    lastRepliedMsgId++;
  }

  /** Asserts that exactly one new request was sent, and returns its fields after the msg_id. */
  private String takeSentFields() {
    List<String> lines = node.drainSent();
    assertThat(lines).hasSize(1);
    return lines.get(0).replaceAll(".*'msg_id':\\d+,|}}$", "");
  }

  /** Describes a stage as its result, as "error" and the error code, or as "pending". */
  private static String outcome(CompletionStage<?> stage) {
    return stage
        .handle(
            (result, failure) ->
                failure == null
                    ? String.valueOf(result)
                    : "error " + RpcException.from(failure).code())
        .toCompletableFuture()
        .getNow("pending");
  }

  record Point(long x, Json y) {}

  @Test
  void readConvertsTheStoredJsonToTheRequestedType() {
    CompletionStage<Optional<Point>> read = kv.read(List.of("k", 1), Point.class);
    assertThat(takeSentFields()).isEqualTo("'key':['k',1]");
    reply("'type':'read_ok','value':{'x':1,'y':[2]}");
    assertThat(outcome(read)).isEqualTo("Optional[Point[x=1, y=[2]]]");
  }

  @Test
  void readConvertsTheStoredJsonToAGenericType() {
    CompletionStage<Optional<List<Point>>> read = kv.read("k", new TypeReference<List<Point>>() {});
    reply("'type':'read_ok','value':[{'x':1,'y':2}]");
    assertThat(outcome(read)).isEqualTo("Optional[[Point[x=1, y=2]]]");
  }

  @Test
  void updateDoesNotMistakeTheRefusalOfItsFunctionForALostRace() {
    CompletionStage<Long> update =
        kv.update(
            "k",
            Long.class,
            balance -> {
              throw new RpcException(ErrorCode.PRECONDITION_FAILED, "the balance is too low");
            });
    reply("'type':'read_ok','value':0");
    assertThat(outcome(update)).isEqualTo("error 22");
  }

  @Test
  void updateComparesWithTheStoredJsonAndNotWithTheConvertedValue() {
    CompletionStage<Set<Double>> update =
        kv.update("k", new TypeReference<Set<Double>>() {}, stored -> stored.orElseThrow());
    assertThat(takeSentFields()).isEqualTo("'key':'k'");
    reply("'type':'read_ok','value':[2,1,1]");
    assertThat(takeSentFields()).startsWith("'key':'k','from':[2,1,1],'to':[2.0,1.0]");
    reply("'type':'cas_ok'");
    assertThat(outcome(update)).isEqualTo("[2.0, 1.0]");
  }

  @Test
  void readOfAMissingKeyReturnsEmpty() {
    CompletionStage<Optional<Long>> read = kv.read("k", Long.class);
    reply("'type':'error','code':20,'text':'key does not exist'");
    assertThat(outcome(read)).isEqualTo("Optional.empty");
  }

  @Test
  void readFailsIfTheValueHasTheWrongType() {
    CompletionStage<Optional<Long>> read = kv.read("k", Long.class);
    reply("'type':'read_ok','value':'text'");
    assertThat(outcome(read)).isEqualTo("error 12");
    assertThat(read.handle((value, failure) -> RpcException.from(failure).getMessage()))
        .isCompletedWithValueMatching(text -> text.contains("key \"k\" in lin-kv does not fit"));
  }

  @Test
  void updateFailsIfTheValueHasTheWrongType() {
    CompletionStage<Long> update = kv.update("k", Long.class, value -> 1L);
    reply("'type':'read_ok','value':'text'");
    assertThat(outcome(update)).isEqualTo("error 12");
  }

  record Locate() {}

  @Test
  void clientIsNotBlamedForAStoredValueOfTheWrongType() {
    CompletionStage<Point> read = kv.read("k", Point.class).thenApply(Optional::orElseThrow);
    TestNode server =
        new TestNode(scheduler).start((cluster, on) -> on.request(Locate.class, locate -> read));
    server.receive("c1", "'type':'locate','msg_id':1");

    reply("'type':'read_ok','value':'text'");

    assertThat(server.drainSent()).singleElement().asString().contains("'code':13");
    assertThat(server.drainLog()).singleElement().asString().contains("in lin-kv does not fit");
  }

  @Test
  void writeSendsKeyAndValueAndCompletesOnTheReply() {
    CompletionStage<Void> write = kv.write("k", List.of(1, 2));
    assertThat(takeSentFields()).isEqualTo("'key':'k','value':[1,2]");
    assertThat(outcome(write)).isEqualTo("pending");
    reply("'type':'write_ok'");
    assertThat(outcome(write)).isEqualTo("null");
  }

  @Test
  void casAndCasOrCreateDifferInTheCreateIfNotExistsFlag() {
    CompletionStage<Void> cas = kv.cas("k", 1, 2);
    assertThat(takeSentFields())
        .isEqualTo("'key':'k','from':1,'to':2,'create_if_not_exists':false");
    reply("'type':'cas_ok'");
    assertThat(outcome(cas)).isEqualTo("null");

    CompletionStage<Void> create = kv.casOrCreate("k", 1, 2);
    assertThat(takeSentFields()).isEqualTo("'key':'k','from':1,'to':2,'create_if_not_exists':true");
    reply("'type':'error','code':22,'text':'current value 3 is not 1'");
    assertThat(outcome(create)).isEqualTo("error 22");
  }

  @Test
  void writeWithoutAReplyTimesOutAfterOneSecond() {
    CompletionStage<Void> write = kv.write("k", 1);
    scheduler.advance(Duration.ofSeconds(1));
    assertThat(outcome(write)).isEqualTo("error 0");
  }

  @Test
  void updateReadsTheValueAndWritesTheResultWithCas() {
    CompletionStage<Long> update = kv.update("k", Long.class, value -> value.orElse(0L) + 10);
    assertThat(takeSentFields()).isEqualTo("'key':'k'");
    reply("'type':'read_ok','value':5");
    assertThat(takeSentFields())
        .isEqualTo("'key':'k','from':5,'to':15,'create_if_not_exists':true");
    reply("'type':'cas_ok'");
    assertThat(outcome(update)).isEqualTo("15");
  }

  @Test
  void updateCreatesAMissingKey() {
    CompletionStage<Long> update = kv.update("k", Long.class, value -> value.orElse(0L) + 10);
    node.drainSent();
    reply("'type':'error','code':20,'text':'key does not exist'");
    assertThat(takeSentFields())
        .isEqualTo("'key':'k','from':null,'to':10,'create_if_not_exists':true");
    reply("'type':'cas_ok'");
    assertThat(outcome(update)).isEqualTo("10");
  }

  @Test
  void updateRetriesFromTheReadAfterACasConflict() {
    CompletionStage<Long> update = kv.update("k", Long.class, value -> value.orElse(0L) + 10);
    for (int current = 0; current < 20; current++) {
      assertThat(takeSentFields()).isEqualTo("'key':'k'");
      reply("'type':'read_ok','value':" + current);
      assertThat(takeSentFields()).contains("'from':" + current + ",'to':" + (current + 10));
      reply("'type':'error','code':22,'text':'the current value differs'");
      assertThat(node.drainSent()).isEmpty();
      scheduler.advance(Duration.ofSeconds(1));
    }
    reply("'type':'read_ok','value':20");
    reply("'type':'cas_ok'");
    assertThat(outcome(update)).isEqualTo("30");
  }

  @Test
  void updateDoesNotRetryErrorsOtherThanACasConflict() {
    CompletionStage<Long> failedInRead = kv.update("k", Long.class, value -> value.orElse(0L) + 10);
    reply("'type':'error','code':11,'text':'later'");
    assertThat(outcome(failedInRead)).isEqualTo("error 11");

    CompletionStage<Long> timedOutInCas =
        kv.update("k", Long.class, value -> value.orElse(0L) + 10);
    reply("'type':'read_ok','value':5");
    scheduler.advance(Duration.ofSeconds(1));
    assertThat(outcome(timedOutInCas)).isEqualTo("error 0");
  }

  @Test
  void untilAnsweredResendsARequestAndAcceptsALateReplyToAnEarlierAttempt() {
    CompletionStage<Optional<Long>> read = kv.untilAnswered().read("k", Long.class);
    scheduler.advance(Duration.ofSeconds(10));
    assertThat(node.drainSent()).hasSize(4).allMatch(line -> line.contains("'type':'read'"));
    assertThat(outcome(read)).isEqualTo("pending");
    skipRequest();
    reply("'type':'read_ok','value':5");
    assertThat(outcome(read)).isEqualTo("Optional[5]");
    reply("'type':'read_ok','value':6");
    scheduler.advance(Duration.ofMinutes(1));
    assertThat(outcome(read)).isEqualTo("Optional[5]");
    assertThat(node.drainSent()).isEmpty();
  }

  @Test
  void insistRetriesAfterErrorsAndTimeoutsUntilTheOperationSucceeds() {
    CompletionStage<Void> write = kv.insist(() -> kv.write("k", 1));
    for (int attempt = 0; attempt < 10; attempt++) {
      assertThat(takeSentFields()).isEqualTo("'key':'k','value':1");
      if (attempt == 4) {
        scheduler.advance(Duration.ofSeconds(1));
        skipRequest();
      } else {
        reply("'type':'error','code':%d,'text':'no'".formatted(attempt % 2 == 0 ? 11 : 22));
      }
      assertThat(outcome(write)).isEqualTo("pending");
      scheduler.advance(Duration.ofSeconds(1));
    }
    reply("'type':'write_ok'");
    assertThat(outcome(write)).isEqualTo("null");
    scheduler.advance(Duration.ofSeconds(1));
    assertThat(node.drainSent()).hasSize(1);
  }

  @Test
  void repeatStopsAtTheFirstErrorThatIsNotRetryable() {
    CompletionStage<Void> cas =
        kv.repeat(() -> kv.cas("k", 1, 2), failure -> !failure.is(ErrorCode.PRECONDITION_FAILED));
    reply("'type':'error','code':20,'text':'key does not exist'");
    scheduler.advance(Duration.ofSeconds(1));
    reply("'type':'error','code':22,'text':'current value 3 is not 1'");
    assertThat(outcome(cas)).isEqualTo("error 22");
    scheduler.advance(Duration.ofSeconds(1));
    assertThat(node.drainSent()).hasSize(2);
  }

  /** Starts an update of the value 5, and lets its cas time out so that it reads the key again. */
  private CompletionStage<Long> updateWithUnansweredCas(LongUnaryOperator change) {
    CompletionStage<Long> update =
        kv.untilAnswered().update("k", Long.class, value -> change.applyAsLong(value.orElse(0L)));
    reply("'type':'read_ok','value':5");
    node.drainSent();
    skipRequest();
    scheduler.advance(Duration.ofMillis(1500));
    assertThat(takeSentFields()).isEqualTo("'key':'k'");
    return update;
  }

  @Test
  void untilAnsweredDoesNotRepeatAnIncrementThatMayHaveHappened() {
    CompletionStage<Long> update = updateWithUnansweredCas(value -> value + 10);
    reply("'type':'read_ok','value':15");
    assertThat(outcome(update)).isEqualTo("error 13");
    assertThat(node.drainSent()).isEmpty();
  }

  @Test
  void untilAnsweredDoesNotMistakeASaturatedDecrementForAnIdempotentUpdate() {
    CompletionStage<Long> update = updateWithUnansweredCas(value -> Math.max(0, value - 5));
    reply("'type':'read_ok','value':20");
    assertThat(outcome(update)).isEqualTo("error 13");
  }

  @Test
  void untilAnsweredRetriesAnIdempotentUpdate() {
    CompletionStage<Long> update = updateWithUnansweredCas(value -> Math.max(value, 10));
    reply("'type':'read_ok','value':7");
    assertThat(takeSentFields()).contains("'from':7,'to':10");
    reply("'type':'cas_ok'");
    assertThat(outcome(update)).isEqualTo("10");
  }

  @Test
  void updateThatMayHaveHappenedNeverFailsWithADefiniteError() {
    CompletionStage<Long> update = updateWithUnansweredCas(value -> Math.max(value, 10));
    reply("'type':'error','code':11,'text':'later'");
    assertThat(outcome(update)).isEqualTo("error 13");
  }

  @Test
  void updateUsesTheKeyAsItWasAtTheTimeOfTheCall() {
    List<String> key = new ArrayList<>(List.of("k"));
    kv.update(key, Long.class, value -> 1L);
    key.clear();
    node.drainSent();
    reply("'type':'read_ok','value':5");
    assertThat(takeSentFields()).startsWith("'key':['k']");
  }

  @Test
  void untilAnsweredRetriesAUnionWhoseOrderChanges() {
    CompletionStage<Set<Integer>> update =
        kv.untilAnswered()
            .update(
                "k",
                new TypeReference<Set<Integer>>() {},
                stored -> {
                  TreeSet<Integer> union = new TreeSet<>(stored.orElseThrow());
                  return union.add(2) ? union : union.descendingSet();
                });
    reply("'type':'read_ok','value':[1]");
    skipRequest();
    scheduler.advance(Duration.ofMillis(1500));
    reply("'type':'read_ok','value':[1]");
    reply("'type':'cas_ok'");
    assertThat(update).isCompletedWithValue(Set.of(1, 2));
  }
}
