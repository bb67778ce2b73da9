package dev.glomers.workload.evidence;

/**
 * The reason why a line on a node's stdout is not a Maelstrom message.
 *
 * @param kind the rule that the line breaks
 * @param description the same for people, with particulars such as the column or the field
 */
public record LineDefect(Kind kind, String description) {
  /** The rules that a line can break. */
  public enum Kind {
    /** The line is longer than this tool reads. Maelstrom has no such limit. */
    TOO_LONG,
    /** The JSON exceeds a limit of this tool's parser, such as the nesting depth. */
    TOO_COMPLEX,
    EMPTY,
    BYTE_ORDER_MARK,
    /** The line does not begin a JSON object, so it is probably a log line. */
    NOT_AN_OBJECT,
    /** The line ends before its JSON object does. */
    TRUNCATED,
    /** The line begins a JSON object, which then has a syntax error. */
    BAD_SYNTAX,
    /** The field {@code src} is missing or not a string. */
    BAD_SOURCE,
    /** Another field of the envelope is missing, unknown or of the wrong type. */
    BAD_ENVELOPE
  }
}
