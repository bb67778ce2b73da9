package dev.glomers.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.example.shop.Orders;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests handlers whose messages need Jackson's mapper, without a running Quarkus. */
class MappedMessagesTest {
  @Test
  void nodeReceivesAndSendsMappedTypes() {
    TestCluster<Orders> cluster = new TestCluster<>(1, collaborators -> new Orders());
    TestReply reply = cluster.request(0, "{'type':'order','unit_price':1.5,'sizes':['S','L']}");
    cluster.run(Duration.ofSeconds(1));
    assertThat(reply.body(Orders.OrderOk.class)).isEqualTo(new Orders.OrderOk(3.0));
  }

  @Test
  void requestFailsIfJacksonCannotCreateItsReply() {
    TestNode node = new TestNode(new TestScheduler()).start((cluster, on) -> {});
    CompletionStage<Orders.WithCallback> reply =
        node.bus().request("n2", new Orders.OrderOk(1), Orders.WithCallback.class);
    node.receive("n2", "'type':'with_callback','in_reply_to':1,'callbacks':[{}]");
    assertThat(reply)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withMessageContaining("cannot read java.util.List<java.lang.Runnable> from JSON");
  }

  static Stream<Arguments> registrationRejectsATypeThatJacksonCannotCreate() {
    String prefix = "cannot read com.example.shop.Orders$";
    return Stream.of(
        arguments(
            Orders.WithCallback.class,
            prefix
                + "WithCallback.callbacks from JSON:"
                + " java.lang.Runnable is abstract and has no @JsonTypeInfo"),
        arguments(
            Orders.WithSealedBox.class,
            prefix
                + "WithSealedBox.box from JSON: com.example.shop.Orders$SealedBox"
                + " has neither a default constructor nor a @JsonCreator"),
        arguments(
            Orders.WithRecordKeys.class,
            prefix + "WithRecordKeys.counts from JSON: Cannot find a (Map) Key deserializer"));
  }

  @ParameterizedTest
  @MethodSource
  void registrationRejectsATypeThatJacksonCannotCreate(
      Class<? extends Record> bodyType, String message) {
    assertThatThrownBy(
            () -> new HandlerRegistry(new TestScheduler()).request(bodyType, body -> body))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith(message);
  }
}
