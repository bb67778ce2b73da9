package glomers;

/** An error reply. An RPC throws the error that it received. A handler throws one to send it. */
final class RpcException extends RuntimeException {
  static final int TIMEOUT = 0;
  static final int NOT_SUPPORTED = 10;
  static final int TEMPORARILY_UNAVAILABLE = 11;
  static final int CRASH = 13;
  static final int KEY_DOES_NOT_EXIST = 20;
  static final int PRECONDITION_FAILED = 22;
  static final int TXN_CONFLICT = 30;

  private static final long serialVersionUID = 1;

  final int code;
  final String text;

  RpcException(int code, String text) {
    super("error " + code + ": " + text);
    this.code = code;
    this.text = text;
  }
}
