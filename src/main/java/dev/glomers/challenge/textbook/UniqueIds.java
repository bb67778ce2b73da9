package dev.glomers.challenge.textbook;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import jakarta.inject.Named;
import jakarta.inject.Singleton;

/**
 * Challenge 2: an ID joins the name of the node and a counter, such as {@code n1-42}.
 *
 * <p>Invariant: no ID is returned twice. The IDs of two nodes differ in the name, and the IDs of
 * one node differ in the count. Nodes exchange no messages, so a partition cannot make them
 * unavailable.
 *
 * <p>The counter exists only in memory, so a node that crashes and restarts repeats its IDs.
 */
@Singleton
@Named("textbook-unique-ids")
public final class UniqueIds implements Challenge {
  record Generate() {}

  record GenerateOk(String id) {}

  private long count;

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Generate.class, request -> generate(cluster.self()));
  }

  private GenerateOk generate(String nodeName) {
    count++;
    return new GenerateOk(nodeName + "-" + count);
  }
}
