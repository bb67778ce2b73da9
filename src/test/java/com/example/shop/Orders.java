package com.example.shop;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An application's challenge. Classes in the packages of Glomers would not count as its own. */
public final class Orders implements Challenge {
  public enum Size {
    S,
    L
  }

  public record Order(double unitPrice, Set<Size> sizes) {}

  public record OrderOk(double total) {}

  // Jackson cannot create the components of these records.

  public record WithCallback(List<Runnable> callbacks) {}

  public record WithSealedBox(SealedBox box) {}

  public record WithRecordKeys(Map<Order, Integer> counts) {}

  public static final class SealedBox {
    SealedBox(int width, int height) {}

    SealedBox(int width, int height, int depth) {}
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Order.class, order -> new OrderOk(order.unitPrice() * order.sizes().size()));
  }
}
