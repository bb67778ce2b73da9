package dev.glomers.support.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.Gossip;
import dev.glomers.runtime.Store;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the search by which the simulator discovers producers and observers. */
class ClassIndexUsingTest {
  private static final String NODE_BEANS = "dev.glomers.node.NodeBeans";

  @Test
  void findsAnnotationsOnMethodsAndParameters() {
    assertThat(ClassIndex.using(List.of(Store.class), name -> true))
        .extracting(Class::getName)
        .containsOnlyOnce(NODE_BEANS, Gossip.class.getName());
  }

  @Test
  void leavesOutTheClassesThatTheFilterRejects() {
    assertThat(ClassIndex.using(List.of(Store.class), name -> !name.equals(NODE_BEANS)))
        .extracting(Class::getName)
        .contains(Gossip.class.getName())
        .doesNotContain(NODE_BEANS);
  }
}
