package dev.glomers.protocol.text;

import java.io.IOException;

/** Thrown when well-formed JSON does not fit the Java type that it is read as. */
public final class JsonTypeException extends IOException {
  private static final long serialVersionUID = 1L;

  /** The ways in which JSON can fail to fit a type. */
  public enum Problem {
    /** An object lacks a required field. */
    MISSING_FIELD,
    /** An object has a field that its schema does not allow. */
    UNKNOWN_FIELD,
    /** A value has the wrong type or is out of range. */
    WRONG_VALUE
  }

  private final Problem problem;

  /** The location of the bad value, such as {@code pairs[1].left}; empty for the whole body. */
  private String path = "";

  public JsonTypeException(String reason) {
    this(Problem.WRONG_VALUE, reason);
  }

  public JsonTypeException(Problem problem, String reason) {
    super(reason);
    this.problem = problem;
  }

  /** Returns the exception for a required field that an object lacks. */
  public static JsonTypeException missingField(String name) {
    return new JsonTypeException(Problem.MISSING_FIELD, "missing").inField(name);
  }

  /** Returns the exception for a null in an array that stands for a record. */
  public static JsonTypeException nullInTuple(Class<?> record, String component) {
    return new JsonTypeException(
        "null, which %s.%s does not allow; declare that component as Optional or Json"
            .formatted(record.getSimpleName(), component));
  }

  /** Returns the exception for a value that a constructor or a factory method has rejected. */
  public static JsonTypeException rejected(ReflectiveOperationException failure) {
    Throwable cause = failure.getCause();
    return new JsonTypeException(cause == null ? failure.toString() : reasonOfRejection(cause));
  }

  /** Describes what a constructor has thrown. Rethrows a lack of memory, which is no bad input. */
  public static String reasonOfRejection(Throwable thrown) {
    if (thrown instanceof OutOfMemoryError fullHeap) {
      throw fullHeap;
    }
    String message = thrown.getMessage();
    return message == null ? thrown.getClass().getName() : message;
  }

  public Problem problem() {
    return problem;
  }

  /** Prepends the name of the enclosing field to the path, and returns this exception. */
  public JsonTypeException inField(String name) {
    return prependToPath(name);
  }

  /** Prepends the index in the enclosing array to the path, and returns this exception. */
  public JsonTypeException inElement(int index) {
    return prependToPath("[" + index + "]");
  }

  private JsonTypeException prependToPath(String step) {
    boolean needsDot = !path.isEmpty() && !path.startsWith("[");
    path = needsDot ? step + "." + path : step + path;
    return this;
  }

  /** Returns the path and the reason, such as {@code offsets.k1: not a 64-bit integer}. */
  @Override
  public String getMessage() {
    return (path.isEmpty() ? "body" : path) + ": " + super.getMessage();
  }

  /** Bad input is an expected outcome and not a bug, so a stack trace would only cost time. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
