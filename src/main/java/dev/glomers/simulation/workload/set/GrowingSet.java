package dev.glomers.simulation.workload.set;

import dev.glomers.simulation.workload.Checker;
import dev.glomers.simulation.workload.Client;
import dev.glomers.simulation.workload.Connection;
import dev.glomers.simulation.workload.JepsenForm;
import dev.glomers.simulation.workload.Setting;
import dev.glomers.simulation.workload.Workload;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A grow-only set, as in Maelstrom's broadcast and {@code g-set}. Clients add the integers from 0,
 * each once, and read the set as often as they add. At the end each client reads it once more.
 */
abstract class GrowingSet implements Workload {
  private final RandomGenerator random;
  private final IntFunction<? extends Record> add;
  private final Class<? extends Record> added;
  private final Record read;
  private final String field;
  private int adds;

  /**
   * @param added the reply to a request to {@code add} an element
   * @param field the name of the elements in the {@code read_ok}
   */
  GrowingSet(
      Setting setting,
      IntFunction<? extends Record> add,
      Class<? extends Record> added,
      Record read,
      String field) {
    this.random = setting.random();
    this.add = add;
    this.added = added;
    this.read = read;
    this.field = field;
  }

  interface Addition extends JepsenForm {
    int element();

    @Override
    default Object invoked() {
      return element();
    }
  }

  /** How a read of the set stands in a history. */
  interface ReadForm extends JepsenForm {
    @Override
    default List<@Nullable Object> completed(Object result) {
      return ((ReadValues) result).plain();
    }
  }

  @Override
  public final Record next(int thread, long nowNanos) {
    return random.nextBoolean() ? add.apply(adds++) : read;
  }

  @Override
  public final boolean hasFinal() {
    return true;
  }

  @Override
  public final Optional<Record> nextFinal(int thread, int done, long nowNanos) {
    return done == 0 ? Optional.of(read) : Optional.empty();
  }

  @Override
  public final Optional<Record> nextProbe(int thread, int done) {
    return done == 0 ? Optional.of(add.apply(adds++)) : Optional.empty();
  }

  @Override
  public final Client open(Connection connection) {
    ReadParser parser = new ReadParser(field);
    return operation ->
        operation == read
            ? connection.call(operation, "read_ok", parser::parse)
            : connection.call(operation, added);
  }

  @Override
  public final Checker checker() {
    return new SetChecker();
  }
}
