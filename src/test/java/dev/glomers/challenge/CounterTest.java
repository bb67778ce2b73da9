package dev.glomers.challenge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.Gossip;
import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.MessageType;
import dev.glomers.protocol.RpcException;
import dev.glomers.protocol.wire.Codec;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.runtime.host.TestNode;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.service.SequentialKv;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a counter node persists its total in the seq-kv store and gossips the total to its
 * peers. Only node n1 of a three-node cluster runs, and the tests carry its messages to and from a
 * store.
 */
class CounterTest {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** Matches totals in a gossip message: {@code [incarnation, preceding log length, [totals]]}. */
  private static final Pattern TOTAL = Pattern.compile("\\['n\\d\\.\\w+',\\d+,\\[[^]]*]]");

  private final TestScheduler scheduler = new TestScheduler();
  private final SequentialKv store = new SequentialKv(new SplittableRandom(1), true);
  private TestNode node = new TestNode(scheduler);
  private Acknowledge acknowledge = Acknowledge.RECEIVED;

  /** Selects the requests that reach the store. The other requests are lost. */
  private Predicate<String> reachesStore = request -> true;

  /** Selects the requests whose replies reach the node. The other replies are lost. */
  private Predicate<String> replyReachesNode = request -> true;

  /** The requests that the node has sent to the store, in abbreviated form. */
  private final List<String> sentToStore = new ArrayList<>();

  /** The messages that the node has sent to clients and peers, each as destination and body. */
  private final List<String> sentToOthers = new ArrayList<>();

  private record ErrorReply(int code, String text) {}

  /** Starts a new incarnation of the node. The store keeps its contents. */
  private void startNode() {
    node = new TestNode(scheduler);
    Function<Collaborators, Gossip> gossip =
        Configs.gossip(
            Map.of(
                "interval",
                "1s",
                "acknowledge",
                acknowledge.name(),
                "durability",
                "seq-kv",
                "store-delay",
                acknowledge == Acknowledge.STORED ? "0s" : "1s"));
    Collaborators collaborators = new Collaborators(node.bus(), scheduler, Configs.NO_STORAGE);
    node.host(new Counter(gossip.apply(collaborators)));
    receive("c0", "'type':'init','msg_id':1,'node_id':'n1','node_ids':['n1','n2','n3']");
    scheduler.advance(Duration.ofMillis(1));
    exchangeMessages();
    sentToStore.clear();
    sentToOthers.clear();
  }

  private void receive(String src, String body) {
    node.receive(src, body);
    exchangeMessages();
  }

  private void advanceTime(Duration time) {
    for (long ms = 0; ms < time.toMillis(); ms += 50) {
      scheduler.advance(Duration.ofMillis(50));
      exchangeMessages();
    }
  }

  /** Delivers messages between the node and the store until the node sends no more. */
  private void exchangeMessages() {
    for (List<String> sent = node.drainSent(); !sent.isEmpty(); sent = node.drainSent()) {
      for (String line : sent) {
        if (line.contains("'dest':'seq-kv'")) {
          sentToStore.add(line.replaceAll(".*'type':'|'msg_id':\\d+,|}}|,'create.*", ""));
          if (reachesStore.test(line)) {
            deliverToStore(line);
          }
        } else {
          sentToOthers.add(
              line.replaceAll("\\{'src':'n1','dest':'|}}$", "").replace("','body':{'type':", " "));
        }
      }
    }
  }

  private void deliverToStore(String line) {
    Message request = decode(line);
    Record body;
    try {
      body = store.handle(request);
    } catch (RpcException e) {
      body = new ErrorReply(e.code(), "the store rejected the request");
    }
    if (replyReachesNode.test(line)) {
      String type = body instanceof ErrorReply ? "error" : MessageType.of(body.getClass());
      String json = Json.of(body).toString();
      String fields = json.substring(1, json.length() - 1);
      String header = "'type':'%s','in_reply_to':%d".formatted(type, request.msgId());
      node.receive("seq-kv", fields.isEmpty() ? header : header + "," + fields);
    }
  }

  /** Writes a peer's gossip log to the store, as that peer would. */
  private void storePeerLog(String src, String log) {
    String body = "'type':'write','key':'log/%s/0','value':%s".formatted(src, chunk(log));
    store.handle(
        decode("{'src':'%s','dest':'seq-kv','body':{'msg_id':1,%s}}".formatted(src, body)));
  }

  /**
   * Returns the abbreviated compare-and-set request with which the node's first incarnation
   * replaces its stored log.
   */
  private static String cas(String from, String to) {
    return "cas','key':'log/n1/0','from':%s,'to':%s".formatted(chunk(from), chunk(to));
  }

  /** Returns the stored form of a first incarnation's gossip log with the given contents. */
  private static String chunk(String log) {
    return "{'life':0,'log':[%s],'full':false}".formatted(log);
  }

  private static Message decode(String line) {
    byte[] bytes = line.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    return Codec.decode(bytes, 0, bytes.length);
  }

  private void add(String delta) {
    receive("c1", "'type':'add','msg_id':2,'delta':" + delta);
  }

  /**
   * Sends a read, and returns the value in the reply, or an empty string if the reply is delayed.
   */
  private String read() {
    int before = sentToOthers.size();
    receive("c9", "'type':'read','msg_id':2");
    String replies = String.join("", sentToOthers.subList(before, sentToOthers.size()));
    return replies.replaceAll(".*'value':", "");
  }

  /**
   * Returns the totals that the node has gossiped, each preceded by the ID of the receiving peer.
   */
  private List<String> gossipedTotals() {
    return sentToOthers.stream()
        .filter(line -> line.startsWith("n"))
        .flatMap(
            line ->
                TOTAL.matcher(line).results().map(total -> line.substring(0, 3) + total.group()))
        .toList();
  }

  @Test
  void readReturnsTheSumOfAllDeltas() {
    startNode();
    add("3");
    add("0");
    add("-5");
    assertThat(read()).isEqualTo("-2");
    assertThat(sentToOthers).contains("c1 'add_ok','in_reply_to':2");
  }

  @Test
  void addsWithinOneIntervalShareOneWriteToTheStore() {
    startNode();
    add("3");
    add("4");
    assertThat(sentToStore).isEmpty();
    advanceTime(INTERVAL);
    assertThat(sentToStore).containsExactly(cas("", "['n1.0',1,[7]]"));
  }

  /** No peer responds, so with the level {@code ALL} no add is ever acknowledged. */
  @ParameterizedTest
  @ValueSource(strings = {"RECEIVED", "STORED", "ALL"})
  void storeHoldsOnlyTheLatestTotalHoweverManyAddsAreInFlight(Acknowledge level) {
    acknowledge = level;
    startNode();
    for (int burst = 0; burst < 3; burst++) {
      for (int client = 0; client < 100; client++) {
        add("1");
      }
      advanceTime(INTERVAL);
    }
    assertThat(sentToStore).last().isEqualTo(cas("['n1.0',199,[200]]", "['n1.0',299,[300]]"));
  }

  @Test
  void nodeGossipsOnlyItsLatestTotal() {
    startNode();
    add("3");
    add("4");
    advanceTime(INTERVAL.multipliedBy(2));
    assertThat(gossipedTotals()).containsExactly("n2 ['n1.0',1,[7]]", "n3 ['n1.0',1,[7]]");
  }

  @Test
  void withAcknowledgeStoredATotalIsGossipedOnlyAfterItIsStored() {
    acknowledge = Acknowledge.STORED;
    startNode();
    reachesStore = request -> false;
    add("3");
    advanceTime(INTERVAL);
    assertThat(gossipedTotals()).isEmpty();
    reachesStore = request -> true;
    advanceTime(INTERVAL.multipliedBy(3));
    assertThat(gossipedTotals()).contains("n2 ['n1.0',0,[3]]", "n3 ['n1.0',0,[3]]");
  }

  @Test
  void nodeSendsNoRequestsToTheStoreWhileItsTotalIsUnchanged() {
    startNode();
    add("3");
    advanceTime(INTERVAL.multipliedBy(2));
    add("0");
    read();
    sentToStore.clear();
    advanceTime(INTERVAL.multipliedBy(10));
    assertThat(sentToStore).isEmpty();
  }

  @Test
  void writeWhoseReplyIsLostIsRetriedWithoutCountingTheAddTwice() {
    startNode();
    add("3");
    replyReachesNode = request -> false;
    advanceTime(INTERVAL);
    add("4");
    advanceTime(INTERVAL.multipliedBy(3));
    assertThat(sentToStore).hasSizeGreaterThan(1).containsOnly(cas("", "['n1.0',0,[3]]"));
    replyReachesNode = request -> true;
    sentToStore.clear();
    advanceTime(INTERVAL.multipliedBy(5));
    assertThat(sentToStore).last().isEqualTo(cas("['n1.0',0,[3]]", "['n1.0',1,[7]]"));
    assertThat(read()).isEqualTo("7");
  }

  @Test
  void withAcknowledgeStoredAddsWaitForTheStoreAndShareWrites() {
    acknowledge = Acknowledge.STORED;
    startNode();
    reachesStore = request -> false;
    add("1");
    advanceTime(Duration.ofMillis(50));
    add("2");
    add("4");
    assertThat(sentToOthers).isEmpty();
    assertThat(read()).isEqualTo("0");
    reachesStore = request -> true;
    sentToOthers.clear();
    advanceTime(INTERVAL.multipliedBy(3));
    assertThat(sentToOthers.stream().filter(line -> line.contains("add_ok"))).hasSize(3);
    assertThat(read()).isEqualTo("7");
    assertThat(sentToStore)
        .contains(cas("", "['n1.0',0,[1]]"), cas("['n1.0',0,[1]]", "['n1.0',2,[7]]"));
  }

  @Test
  void restartedNodeLoadsAllStoredTotalsBeforeServingReadsAndPassesThemOn() {
    startNode();
    add("3");
    advanceTime(INTERVAL);
    storePeerLog("n2", "['n2.0',4,[50]]");
    storePeerLog("n3", "['n3.2',5,[600]]");

    reachesStore = request -> !request.contains("'key':'log/n3/0'");
    startNode();
    assertThat(read()).isEmpty();
    reachesStore = request -> true;
    advanceTime(INTERVAL.multipliedBy(3));
    assertThat(read()).isEqualTo("653");
    receive(
        "n2",
        """
        'type':'sync','asks':true,'have':{},'batch':{'origin':'n2.0','hub':'n2','to':'','ack':0,\
        'end':0,'at':1,'echo':0,'waited':0,'within':0,'next':0,'log':[]}\
        """);
    assertThat(gossipedTotals())
        .contains("n2 ['n2.0',4,[50]]", "n2 ['n3.2',5,[600]]", "n2 ['n1.0',0,[3]]");
  }

  @Test
  void delayedStoreWriteFromAnEarlierIncarnationHasNoEffect() {
    startNode();
    List<String> delayed = new ArrayList<>();
    reachesStore = request -> !delayed.add(request);
    add("3");
    advanceTime(INTERVAL);
    reachesStore = request -> true;
    startNode();
    add("4");
    advanceTime(INTERVAL);

    assertThat(delayed).first().asString().contains("['n1.0',0,[3]]");
    replyReachesNode = request -> false;
    delayed.forEach(this::deliverToStore);
    replyReachesNode = request -> true;
    startNode();
    assertThat(read()).isEqualTo("4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.5", "'1'", "null", "true", "[1]", "9223372036854775808"})
  void deltaThatIsNotA64BitIntegerIsRejected(String delta) {
    startNode();
    add(delta);
    assertThat(sentToOthers).singleElement().asString().contains("'code':12,'text':'delta: n");
    assertThat(read()).isEqualTo("0");
  }

  @Test
  void sumBeyond64BitsDoesNotOverflow() {
    startNode();
    add("9223372036854775807");
    add("9223372036854775807");
    assertThat(read()).isEqualTo("18446744073709551614");
    advanceTime(INTERVAL);
    assertThat(sentToStore).containsExactly(cas("", "['n1.0',1,[18446744073709551614]]"));
  }

  @Test
  void exitingNodeStoresAnAcknowledgedAddAtOnceAndLogsThatTheWriteIsUnconfirmed() {
    startNode();
    receive("c1", "'type':'add','msg_id':2,'delta':5");
    replyReachesNode = request -> false;

    node.node().beginExit();
    advanceTime(Duration.ofMillis(50));
    node.node().logExit();

    assertThat(sentToStore).singleElement().asString().contains("[5]");
    assertThat(node.drainLog()).singleElement().asString().contains("exits before", "stored");
  }
}
