package dev.glomers.protocol;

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
  private String path = "";

  JsonTypeException(String reason) {
    this(Problem.WRONG_VALUE, reason);
  }

  JsonTypeException(Problem problem, String reason) {
    super(reason);
    this.problem = problem;
  }

  public Problem problem() {
    return problem;
  }

  /** Prepends a field's name, or an array's index in brackets, to the path of the bad value. */
  JsonTypeException in(String step) {
    path = path.isEmpty() || path.startsWith("[") ? step + path : step + "." + path;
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
