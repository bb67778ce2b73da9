package dev.glomers.challenge.textbook;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import jakarta.inject.Named;
import jakarta.inject.Singleton;

/**
 * Challenge 1: a node replies to each {@code echo} request with the request's own payload.
 *
 * <p>This class shows the form of every solution. A record describes a message: its name is the
 * message's type, and its components are the message's fields. A handler maps a request to its
 * reply. The runtime answers {@code init}, parses the JSON, and fills in {@code in_reply_to}.
 */
@Singleton
@Named("textbook-echo")
public final class Echo implements Challenge {
  /**
   * The request <code>{"type": "echo", "echo": ...}</code>. A nested record cannot have the name of
   * its class, so the runtime ignores the suffix {@code Body}.
   */
  record EchoBody(Json echo) {}

  /** The reply <code>{"type": "echo_ok", "echo": ...}</code>. */
  record EchoOk(Json echo) {}

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(EchoBody.class, request -> new EchoOk(request.echo()));
  }
}
