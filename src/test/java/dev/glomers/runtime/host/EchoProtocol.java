package dev.glomers.runtime.host;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import java.util.function.Function;

/** A minimal echo challenge and its messages, in the single-quoted JSON of {@link TestNode}. */
final class EchoProtocol {
  /** The body of an {@code init} message that makes the node n1 in a cluster of three. */
  static final String INIT = "'type':'init','msg_id':1,'node_id':'n1','node_ids':['n1','n2','n3']";

  /** The line that the node sends when it accepts {@link #INIT} from the client c0. */
  static final String INIT_OK =
      "{'src':'n1','dest':'c0','body':{'type':'init_ok','in_reply_to':1}}";

  /** A challenge that replies to every echo request with the request's payload. */
  static final Challenge ECHO_CHALLENGE = echoHandledBy(EchoProtocol::reply);

  record Echo(Json payload) {}

  record EchoOk(Json payload) {}

  /** A one-way message, which gets no reply. */
  record Gossip(int number) {}

  private EchoProtocol() {}

  /** Returns a challenge that passes echo requests to the given handler. */
  static Challenge echoHandledBy(Function<Echo, ?> handler) {
    return (cluster, on) -> on.request(Echo.class, handler);
  }

  static EchoOk reply(Echo request) {
    return new EchoOk(request.payload());
  }

  /** Returns the body of an echo request whose payload is a list that contains its own id. */
  static String echoRequest(int msgId) {
    return "'type':'echo','msg_id':" + msgId + ",'payload':[" + msgId + "]";
  }

  /** Returns the line with which n1 replies when the client c1 sends {@link #echoRequest}. */
  static String echoReply(int msgId) {
    return "{'src':'n1','dest':'c1','body':{'type':'echo_ok','in_reply_to':%1$d,'payload':[%1$d]}}"
        .formatted(msgId);
  }

  /** Returns the line with which n1 reports an error to the client c1. */
  static String errorReply(int msgId, int code, String text) {
    return "{'src':'n1','dest':'c1','body':{'type':'error','in_reply_to':%d,'code':%d,'text':'%s'}}"
        .formatted(msgId, code, text);
  }
}
