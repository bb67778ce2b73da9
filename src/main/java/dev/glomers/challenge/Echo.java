package dev.glomers.challenge;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import jakarta.inject.Named;
import jakarta.inject.Singleton;

/**
 * The solution to challenge 1: a node replies to each {@code echo} request with the request's own
 * payload. The node keeps no state, and sends no message to other nodes.
 */
@Singleton
@Named("echo")
public final class Echo implements Challenge {
  record EchoBody(Json echo) {}

  record EchoOk(Json echo) {}

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(EchoBody.class, request -> new EchoOk(request.echo()));
  }
}
