package dev.glomers.challenge.textbook;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import jakarta.inject.Named;
import jakarta.inject.Singleton;

/**
 * A first attempt at challenge 2: each node counts its requests, and returns the count as the ID.
 *
 * <p><b>This attempt is correct only on a single node.</b> Every node counts from 1, so two nodes
 * return the same IDs. {@link UniqueIds} fixes that.
 */
@Singleton
@Named("textbook-counting-ids")
public final class CountingIds implements Challenge {
  record Generate() {}

  record GenerateOk(long id) {}

  private long count;

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Generate.class, request -> generate());
  }

  private GenerateOk generate() {
    count++;
    return new GenerateOk(count);
  }
}
