package dev.glomers.workload.linkv;

import static dev.glomers.workload.linkv.RegisterOperation.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.history.History;
import dev.glomers.history.Operation;
import dev.glomers.history.Outcome;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.workload.linkv.Linearizer.Linearizable;
import dev.glomers.workload.linkv.Linearizer.NotLinearizable;
import dev.glomers.workload.linkv.RegisterOperation.Cas;
import dev.glomers.workload.linkv.RegisterOperation.FailedCas;
import dev.glomers.workload.linkv.RegisterOperation.Read;
import dev.glomers.workload.linkv.RegisterOperation.Write;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the pruned search of {@link Linearizer} with an exhaustive search. */
class LinearizerTest {
  /** The number of random histories of each size. */
  private static final int RUNS = Integer.getInteger("runs", Suite.choose(500, 5_000));

  @ParameterizedTest
  @CsvSource({"4, 2", "6, 2", "7, 3", "9, 2", "9, 4", "11, 3"})
  void verdictMatchesExhaustiveSearchOnRandomHistories(int operationCount, int valueCount) {
    int linearizableCount = 0;
    for (long seed = 0; seed < RUNS; seed++) {
      List<RegisterOperation> operations =
          randomHistory(operationCount, valueCount, new SplittableRandom(seed));
      boolean linearizable = new ExhaustiveSearch(operations).isLinearizable();
      assertThat(Linearizer.check(operations))
          .as("seed %d: %s", seed, operations)
          .isInstanceOf(linearizable ? Linearizable.class : NotLinearizable.class);
      linearizableCount += linearizable ? 1 : 0;
    }
    assertThat(linearizableCount)
        .as("the random histories must include both linearizable and nonlinearizable ones")
        .isBetween(RUNS / 100, RUNS * 99 / 100);
  }

  /**
   * The only legal order is: write 3, write 1, the write of 3 that never completes, the
   * compare-and-set from 3 to 4, and the read of 4.
   */
  @Test
  void indeterminateWriteOfTheCurrentValueCanOverwriteAConcurrentWrite() {
    History history = new History();
    RegisterOperation initialWrite = new Write(invoke(history), Json.of(3));
    succeed(initialWrite, history);
    RegisterOperation indeterminateWrite = new Write(invoke(history), Json.of(3));
    RegisterOperation cas = new Cas(invoke(history), Json.of(3), Json.of(4));
    RegisterOperation overwrittenWrite = new Write(invoke(history), Json.of(1));
    succeed(cas, history);
    succeed(overwrittenWrite, history);
    RegisterOperation read = new Read(invoke(history), Json.of(4));
    succeed(read, history);
    List<RegisterOperation> operations =
        List.of(initialWrite, indeterminateWrite, cas, overwrittenWrite, read);
    assertThat(Linearizer.check(operations)).isInstanceOf(Linearizable.class);
    assertThat(new ExhaustiveSearch(operations).isLinearizable()).isTrue();
  }

  /** Invokes an operation with a placeholder request, which the linearizer never looks at. */
  private static Operation invoke(History history) {
    return history.invoke(0, 0, "n0", new LinKvWorkload.Read(0), Operation.Phase.MAIN, 0);
  }

  private static void succeed(RegisterOperation operation, History history) {
    history.complete(operation.operation(), Outcome.OK, null, null, 0);
  }

  /** Returns random operations whose invocations and completions interleave at random. */
  private static List<RegisterOperation> randomHistory(
      int operationCount, int valueCount, SplittableRandom random) {
    History history = new History();
    List<RegisterOperation> operations = new ArrayList<>();
    List<RegisterOperation> pending = new ArrayList<>();
    while (operations.size() < operationCount || !pending.isEmpty()) {
      if (operations.size() < operationCount && (pending.isEmpty() || random.nextInt(5) < 3)) {
        RegisterOperation operation = randomOperation(invoke(history), valueCount, random);
        operations.add(operation);
        pending.add(operation);
      } else {
        complete(pending.remove(random.nextInt(pending.size())), history, random);
      }
    }
    return operations;
  }

  private static RegisterOperation randomOperation(
      Operation operation, int valueCount, SplittableRandom random) {
    Json value = Json.of(1 + random.nextInt(valueCount));
    return switch (random.nextInt(7)) {
      case 0, 1 -> new Read(operation, random.nextInt(8) == 0 ? ABSENT : value);
      case 2, 3 -> new Write(operation, value);
      case 4 -> new FailedCas(operation, value);
      default -> new Cas(operation, value, Json.of(1 + random.nextInt(valueCount)));
    };
  }

  /** Completes an operation. A third of the writes and of the compare-and-sets time out. */
  private static void complete(
      RegisterOperation operation, History history, SplittableRandom random) {
    if (operation instanceof FailedCas) {
      RpcException failure = new RpcException(ErrorCode.PRECONDITION_FAILED, "another value");
      history.complete(operation.operation(), Outcome.FAIL, null, failure, 0);
    } else if (!(operation instanceof Read) && random.nextInt(3) == 0) {
      RpcException failure = new RpcException(ErrorCode.TIMEOUT, "timed out");
      history.complete(operation.operation(), Outcome.INFO, null, failure, 0);
    } else {
      succeed(operation, history);
    }
  }

  /** The backtracking search of Wing and Gong, which tries every operation that may come next. */
  private static final class ExhaustiveSearch {
    /**
     * The indexes of the operations that have taken effect, and the register's value after them.
     */
    private record State(SlotSet linearized, Json value) {}

    private final List<RegisterOperation> operations;
    private final Set<State> visited = new HashSet<>();

    ExhaustiveSearch(List<RegisterOperation> operations) {
      this.operations = operations;
    }

    boolean isLinearizable() {
      return canFinishFrom(new State(SlotSet.EMPTY, ABSENT));
    }

    private boolean canFinishFrom(State state) {
      // The next operation must have been invoked before every remaining operation completed.
      int earliestCompletion = Integer.MAX_VALUE;
      for (int i = 0; i < operations.size(); i++) {
        RegisterOperation operation = operations.get(i);
        if (!state.linearized().contains(i) && !operation.isIndeterminate()) {
          earliestCompletion = Math.min(earliestCompletion, operation.operation().completion());
        }
      }
      if (earliestCompletion == Integer.MAX_VALUE) {
        return true; // Only indeterminate operations remain, and they need not take effect.
      }
      if (!visited.add(state)) {
        return false;
      }
      for (int i = 0; i < operations.size(); i++) {
        RegisterOperation next = operations.get(i);
        if (!state.linearized().contains(i)
            && next.operation().invocation() < earliestCompletion
            && next.isLegalOn(state.value())
            && canFinishFrom(
                new State(state.linearized().with(i), next.valueAfter(state.value())))) {
          return true;
        }
      }
      return false;
    }
  }
}
