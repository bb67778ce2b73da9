package com.acme;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;

/**
 * The frame of a user's solution for the unique-ids workload. The classes of this package lie
 * outside {@code dev.glomers}, because the simulator inspects only the code of users.
 */
public abstract class IdChallenge implements Challenge {
  record Generate() {}

  record GenerateOk(String id) {}

  String self = "";
  private long counter;

  @Override
  public void start(Cluster cluster, Handlers on) {
    self = cluster.self();
    on.request(Generate.class, request -> generate());
  }

  /** Returns a {@link GenerateOk}, or a stage of one. */
  Object generate() {
    return uniqueId();
  }

  GenerateOk uniqueId() {
    return new GenerateOk(self + "-" + ++counter);
  }
}
