package dev.glomers.sweep;

import dev.glomers.support.error.UserError;
import java.util.Map;

/**
 * The position of one machine among the machines that divide the seeds of a sweep.
 *
 * @param index the zero-based number of this machine
 * @param count the number of machines
 */
public record Shard(int index, int count) {
  /** The only shard of a sweep that runs on a single machine. */
  public static final Shard WHOLE = new Shard(0, 1);

  /** The value of {@code --shard} that takes the shard from the job scheduler's environment. */
  public static final String AUTO = "auto";

  public Shard {
    UserError.throwUnless(
        0 <= index && index < count,
        "--shard: %1$d/%2$d is outside the range 0/%2$d to %3$d/%2$d"
            .formatted(index, count, count - 1));
  }

  /**
   * Parses the value of {@code --shard}, which is {@code i/n} or {@code auto}.
   *
   * @param environment the environment variables, which only {@code auto} reads
   */
  public static Shard parse(String text, Map<String, String> environment) {
    if (text.equals(AUTO)) {
      return detect(environment);
    }
    int slash = text.indexOf('/');
    UserError.throwUnless(slash >= 0, "--shard: expected i/n or auto, but got: " + text);
    int index = parseInt("--shard", text.substring(0, slash));
    int count = parseInt("--shard", text.substring(slash + 1));
    return new Shard(index, count);
  }

  /** Reads the shard from the variables that Kubernetes, AWS Batch, Slurm or GitLab CI set. */
  private static Shard detect(Map<String, String> environment) {
    // Kubernetes sets only the index. The job's manifest must set the count.
    if (environment.containsKey("JOB_COMPLETION_INDEX")) {
      return fromVariables(environment, "JOB_COMPLETION_INDEX", 0, "JOB_COMPLETIONS");
    }
    if (environment.containsKey("AWS_BATCH_JOB_ARRAY_INDEX")) {
      return fromVariables(environment, "AWS_BATCH_JOB_ARRAY_INDEX", 0, "AWS_BATCH_JOB_ARRAY_SIZE");
    }
    // Slurm's task ids may start at any number, but we need them to be consecutive: the second
    // task of --array=1,5 is rejected as out of range.
    if (environment.containsKey("SLURM_ARRAY_TASK_ID")) {
      int firstId = intVariable(environment, "SLURM_ARRAY_TASK_MIN");
      return fromVariables(environment, "SLURM_ARRAY_TASK_ID", firstId, "SLURM_ARRAY_TASK_COUNT");
    }
    // GitLab CI numbers its parallel jobs from 1.
    if (environment.containsKey("CI_NODE_INDEX")) {
      return fromVariables(environment, "CI_NODE_INDEX", 1, "CI_NODE_TOTAL");
    }
    throw new UserError(
        "--shard auto: no environment variable identifies the shard; pass --shard i/n instead");
  }

  private static Shard fromVariables(
      Map<String, String> environment, String indexVariable, int firstIndex, String countVariable) {
    int index = intVariable(environment, indexVariable) - firstIndex;
    return new Shard(index, intVariable(environment, countVariable));
  }

  private static int intVariable(Map<String, String> environment, String name) {
    String value = environment.get(name);
    if (value == null) {
      throw new UserError("--shard auto: the environment variable " + name + " is missing");
    }
    return parseInt("--shard auto: " + name, value);
  }

  private static int parseInt(String errorPrefix, String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new UserError(errorPrefix + ": not a number: " + text);
    }
  }

  /** Returns {@code index/count}, the form that {@link #parse} reads and sweep lines store. */
  @Override
  public String toString() {
    return index + "/" + count;
  }
}
