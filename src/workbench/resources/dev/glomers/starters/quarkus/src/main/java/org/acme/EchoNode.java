package org.acme;

import dev.glomers.protocol.*;
import dev.glomers.runtime.*;
import jakarta.inject.Named;
import jakarta.inject.Singleton;

/**
 * Challenge 1: a node replies to each request with the request's own payload.
 *
 * <p>A record is a message. Its name and its components become the JSON type and fields, in snake
 * case, so {@code EchoOk} is <code>{"type": "echo_ok", "echo": ...}</code>.
 */
@Singleton
@Named("my-echo")
public class EchoNode implements Challenge {
  /** The request {@code echo}. The suffix "Body" is no part of a message's type. */
  record EchoBody(Json echo) {}

  record EchoOk(Json echo) {}

  /** Runs once, when the node has learned its own name and those of the other nodes. */
  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(EchoBody.class, this::echo);
  }

  // A handler returns its reply.
  private EchoOk echo(EchoBody request) {
    throw new RpcException(ErrorCode.NOT_SUPPORTED, "echo is not implemented yet");
  }
}
