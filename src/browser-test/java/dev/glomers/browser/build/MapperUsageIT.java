package dev.glomers.browser.build;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.core.type.TypeReference;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.glomers.runtime.Handlers;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the search behind the build's warnings about types that the browser cannot map. */
class MapperUsageIT {
  static final class Shop {
    record Order(long count, double price) {}

    record OrderOk(Set<Long> ids, float total) {}

    record Refund(@JsonAlias("n") long count) {}

    record NotAMessage(double ratio) {}

    static final class Prices extends TypeReference<List<Double>> {}

    void start(Handlers on) {
      on.request(Order.class, order -> order);
      on.request(Refund.class, refund -> refund);
    }
  }

  private final MapperUsage usage =
      new MapperUsage(new ClassFileImporter().importClasses(MapperUsageIT.class.getNestMembers()));

  @Test
  void descriptionsNameTheClassAndTheComponent() {
    assertThat(usage.describe())
        .map(description -> description.replace(Shop.class.getName() + "$", ""))
        .containsExactly(
            "Order.price (double)",
            "OrderOk.total (float)",
            "Prices (java.util.List<java.lang.Double>)",
            "Refund (@JsonAlias on count)");
  }

  @Test
  void annotatedRecordIsKeptFromTheFastBinding() {
    assertThat(usage.takenOverClassNames()).singleElement().asString().endsWith("$Refund");
  }
}
