package dev.glomers.support.error;

/** The exit statuses of {@code glomers}. Users' scripts rely on the numeric codes. */
public enum ExitStatus {
  /** The command succeeded, and every test passed. */
  OK(0),

  /** A test found an anomaly, or a run exceeded a performance limit. */
  TEST_FAILED(1),

  /** The command could not do its job, for example because of a bad argument. */
  ERROR(2),

  /** A node's journal is unusable or no longer reliable, or the node cannot apply its data. */
  STORAGE_FAILURE(3);

  private final int code;

  ExitStatus(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }
}
