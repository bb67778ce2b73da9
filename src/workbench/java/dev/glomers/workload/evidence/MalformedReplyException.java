package dev.glomers.workload.evidence;

import dev.glomers.protocol.text.JsonTypeException;
import dev.glomers.workload.Schema;

/** The failure of a client's request whose reply does not fit the schema for that reply. */
public final class MalformedReplyException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The ways in which a reply can break its schema. */
  public enum Defect {
    /** The reply's {@code type} is neither {@code error} nor the request's type plus "_ok". */
    WRONG_TYPE,
    MISSING_FIELD,
    UNKNOWN_FIELD,
    WRONG_VALUE
  }

  private final Defect defect;
  private final String reason;
  private final String reply;
  private final boolean fitsMaelstromSchema;

  private MalformedReplyException(
      Defect defect, String reason, String reply, boolean fitsMaelstromSchema) {
    super(reason + "\n    " + reply);
    this.defect = defect;
    this.reason = reason;
    this.reply = reply;
    this.fitsMaelstromSchema = fitsMaelstromSchema;
  }

  /** Creates the failure for a reply whose {@code type} is not the expected one. */
  public static MalformedReplyException wrongType(String expectedType, String reply) {
    return new MalformedReplyException(
        Defect.WRONG_TYPE,
        "its type is not " + expectedType,
        reply,
        /* fitsMaelstromSchema= */ false);
  }

  /** Creates the failure for a reply whose body could not be read. */
  public static MalformedReplyException unreadable(RuntimeException failure, String reply) {
    return new MalformedReplyException(
        defectOf(failure),
        String.valueOf(failure.getMessage()),
        reply,
        failure instanceof Schema.StricterRuleException);
  }

  private static Defect defectOf(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof JsonTypeException mismatch) {
        return switch (mismatch.problem()) {
          case MISSING_FIELD -> Defect.MISSING_FIELD;
          case UNKNOWN_FIELD -> Defect.UNKNOWN_FIELD;
          case WRONG_VALUE -> Defect.WRONG_VALUE;
        };
      }
    }
    return Defect.WRONG_VALUE;
  }

  public Defect defect() {
    return defect;
  }

  /** Returns whether the reply breaks only a rule that Maelstrom's client does not check. */
  public boolean fitsMaelstromSchema() {
    return fitsMaelstromSchema;
  }

  /** Returns the broken rule for people, such as {@code messages: missing}. */
  String reason() {
    return reason;
  }

  /** Returns the reply's source, destination and body. */
  String reply() {
    return reply;
  }
}
