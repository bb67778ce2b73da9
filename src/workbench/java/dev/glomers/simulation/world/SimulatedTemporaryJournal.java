package dev.glomers.simulation.world;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A {@linkplain Storage#temporaryJournal temporary journal} on a {@link SimulatedDisk}. Its writes
 * take no time and survive every kill, and no disk fault affects them.
 */
final class SimulatedTemporaryJournal implements Storage {
  private final List<Json> records = new ArrayList<>();

  @Override
  public CompletionStage<Void> open(String node, Consumer<Json> replay) {
    records.forEach(replay);
    return NonBlockingFuture.done();
  }

  @Override
  public CompletionStage<Void> append(List<?> newRecords) {
    newRecords.forEach(record -> records.add(Json.of(record)));
    return NonBlockingFuture.done();
  }

  @Override
  public CompletionStage<Void> replace(List<?> newRecords) {
    records.clear();
    return append(newRecords);
  }
}
