package dev.glomers.runtime;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import dev.glomers.runtime.watchdog.SwallowedErrors;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An asynchronous client for one of Maelstrom's key-value stores. The {@link Store} annotation
 * selects the store. Keys and values may be any objects that Jackson can map to JSON.
 *
 * <pre>{@code
 * SharedCounter(@Store("lin-kv") KvClient kv) {
 *   this.kv = kv;
 * }
 *
 * public void start(Cluster cluster, Handlers on) {
 *   on.request(Add.class, add ->
 *       kv.update("sum", Long.class, sum -> sum.orElse(0L) + add.delta())
 *           .thenApply(sum -> new AddOk()));
 *   on.request(Read.class, read ->
 *       kv.read("sum", Long.class).thenApply(sum -> new ReadOk(sum.orElse(0L))));
 * }
 * }</pre>
 *
 * <p>An operation fails with an {@link RpcException} that carries the store's error code, or {@link
 * ErrorCode#TIMEOUT} if no reply arrives in time. An operation that timed out may still take
 * effect. A stored value that does not fit the requested type causes {@link
 * ErrorCode#MALFORMED_REQUEST}.
 *
 * <p>The node's client is not to blame for such a value, and its request may have taken effect. If
 * the handler does not catch that failure, the client therefore receives {@link ErrorCode#CRASH}.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/doc/services.md">Maelstrom's
 *     services</a>
 */
public final class KvClient {
  private static final Duration INITIAL_BACKOFF = Duration.ofMillis(10);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(1);

  private final String service;
  private final MessageBus bus;
  private final Scheduler scheduler;
  private final OnTimeout onTimeout;

  private enum OnTimeout {
    FAIL,
    RESEND
  }

  // The message bodies of Maelstrom's key-value protocol.

  record Read(Json key) {}

  record ReadOk(Json value) {}

  record Write(Json key, Json value) {}

  record WriteOk() {}

  record Cas(Json key, Json from, Json to, boolean createIfNotExists) {}

  record CasOk() {}

  /**
   * Creates a client whose timeout adapts to the store's round-trip time.
   *
   * @param service the store's address: {@code lin-kv}, {@code seq-kv} or {@code lww-kv}
   */
  public KvClient(String service, MessageBus bus, Scheduler scheduler) {
    this(service, bus, scheduler, OnTimeout.FAIL);
  }

  private KvClient(String service, MessageBus bus, Scheduler scheduler, OnTimeout onTimeout) {
    this.service = service;
    this.bus = bus;
    this.scheduler = scheduler;
    this.onTimeout = onTimeout;
  }

  /**
   * Returns a client for the same store that never fails with {@link ErrorCode#TIMEOUT}, because it
   * sends its requests with {@link MessageBus#requestUntilAnswered}.
   *
   * <p>The store may execute a resent request several times. A compare-and-set can therefore report
   * {@link ErrorCode#PRECONDITION_FAILED} although an earlier copy of the request succeeded.
   *
   * <p>An {@link #update(Object, Class, Function) update} whose compare-and-set gets no reply may
   * have taken effect. It is retried only if its function seems idempotent, like a maximum or the
   * union of sets. The client tests this by applying the function to its own result. Any other
   * update, such as an increment, then fails with the indefinite error {@link ErrorCode#CRASH}. The
   * test can mistake a function that changes only some values, such as a withdrawal that stops at
   * zero. Use the ordinary client for such a function.
   */
  public KvClient untilAnswered() {
    return new KvClient(service, bus, scheduler, OnTimeout.RESEND);
  }

  /** Reads the value of a key as the given type. The result is empty if the key does not exist. */
  public <T> CompletionStage<Optional<T>> read(Object key, Class<T> type) {
    return readAndConvert(key, json -> json.as(type));
  }

  /**
   * Reads the value of a key as a generic type. The result is empty if the key does not exist.
   *
   * <pre>{@code
   * kv.read("offsets", new TypeReference<Map<String, Long>>() {})
   * }</pre>
   */
  public <T> CompletionStage<Optional<T>> read(Object key, TypeReference<T> type) {
    return readAndConvert(key, json -> json.as(type));
  }

  private <T> CompletionStage<Optional<T>> readAndConvert(Object key, Function<Json, T> convert) {
    return request(new Read(Json.of(key)), ReadOk.class)
        .handle(
            (reply, failure) -> {
              if (failure == null) {
                return Optional.of(convertStored(key, reply.value(), convert));
              }
              RpcException error = RpcException.from(failure);
              if (error.is(ErrorCode.KEY_DOES_NOT_EXIST)) {
                return Optional.empty();
              }
              throw error;
            });
  }

  private <T> T convertStored(Object key, Json stored, Function<Json, T> convert) {
    try {
      return convert.apply(stored);
    } catch (RpcException unfit) {
      throw unfit.asBug(
          "the value of key %s in %s does not fit the requested type: %s"
              .formatted(Json.of(key), service, unfit.getMessage()));
    }
  }

  /** Sets the value of a key unconditionally, and creates the key if it does not exist. */
  public CompletionStage<Void> write(Object key, Object value) {
    return request(new Write(Json.of(key), Json.of(value)), WriteOk.class).thenAccept(unused -> {});
  }

  /**
   * Compares and sets: changes the value of a key to {@code to} if the current value equals {@code
   * from}. Fails with {@link ErrorCode#PRECONDITION_FAILED} if the current value differs, and with
   * {@link ErrorCode#KEY_DOES_NOT_EXIST} if the key does not exist.
   */
  public CompletionStage<Void> cas(Object key, Object from, Object to) {
    return sendCas(key, from, to, /* createIfNotExists= */ false);
  }

  /**
   * Compares and sets like {@link #cas}, but creates a missing key with the value {@code to}. The
   * store {@code lww-kv} does not support this operation.
   */
  public CompletionStage<Void> casOrCreate(Object key, Object from, Object to) {
    return sendCas(key, from, to, /* createIfNotExists= */ true);
  }

  /**
   * Updates a value with a read-modify-write loop: reads the value, computes the new value and
   * writes it with a compare-and-set. If another writer changed the value in between, the loop
   * starts again after a backoff. Any other failure fails the update. After an indefinite failure,
   * such as a timeout, the new value may have been written.
   *
   * @param change computes the new value from the current value, which is empty if the key does not
   *     exist. It is called again for each retry. If it throws, the update fails.
   * @return a stage of the value that was written
   */
  public <T> CompletionStage<T> update(Object key, Class<T> type, Function<Optional<T>, T> change) {
    return new Update<T>(key, json -> json.as(type), change).run();
  }

  /** Updates a value of a generic type, like {@link #update(Object, Class, Function)}. */
  public <T> CompletionStage<T> update(
      Object key, TypeReference<T> type, Function<Optional<T>, T> change) {
    return new Update<T>(key, json -> json.as(type), change).run();
  }

  /** One read-modify-write loop. */
  private final class Update<T> {
    private final Json key;
    private final Function<Json, T> convert;
    private final Function<Optional<Json>, T> change;

    /** The new value of the last compare-and-set that may have succeeded without a reply. */
    private @Nullable Json possiblyWritten;

    /** Whether the latest attempt has sent its compare-and-set, and so can have lost a race. */
    private boolean hasSentCas;

    Update(Object key, Function<Json, T> convert, Function<Optional<T>, T> change) {
      this.key = Json.of(key);
      this.convert = stored -> convertStored(key, stored, convert);
      this.change = stored -> change.apply(stored.map(this.convert));
    }

    CompletionStage<T> run() {
      return repeat(() -> read(key, Json.class).thenCompose(this::writeBack), this::shouldRetry);
    }

    private CompletionStage<T> writeBack(Optional<Json> stored) {
      hasSentCas = false;
      if (possiblyWritten != null && !isIdempotent(possiblyWritten, stored)) {
        throw unknownOutcome("it is not idempotent");
      }
      T updated = change.apply(stored);
      // Compares with the JSON that was read, and not with the converted value. Encoding that value
      // might give other JSON, such as a set in another order, and the loop would never end.
      // No stored value is ever null. If two clients race to create a key, the compare-and-set
      // from null therefore succeeds for only one of them.
      Json expected = stored.orElse(Json.NULL);
      Cas cas = new Cas(key, expected, Json.of(updated), /* createIfNotExists= */ true);
      hasSentCas = true;
      return sendOnce(cas).thenApply(unused -> updated);
    }

    /** Never resends, because a copy that conflicts with the original looks like a lost race. */
    private CompletionStage<CasOk> sendOnce(Cas cas) {
      if (onTimeout == OnTimeout.FAIL) {
        return request(cas, CasOk.class);
      }
      return bus.request(service, cas, CasOk.class)
          .whenComplete(
              (reply, failure) -> {
                if (failure != null && RpcException.from(failure).is(ErrorCode.TIMEOUT)) {
                  possiblyWritten = cas.to();
                }
              });
    }

    /** Tests that a second application changes neither the earlier result nor the next one. */
    private boolean isIdempotent(Json earlierResult, Optional<Json> stored) {
      try {
        return isFixedPoint(earlierResult) && isFixedPoint(Json.of(change.apply(stored)));
      } catch (RpcException refused) {
        return false;
      }
    }

    private boolean isFixedPoint(Json value) {
      T result = change.apply(Optional.of(value));
      // Equal sets can differ in the order of their JSON, and arrays have no equals method.
      return Objects.equals(result, convert.apply(value)) || Json.of(result).equals(value);
    }

    /** Also keeps a definite error from denying that an earlier attempt may have taken effect. */
    private boolean shouldRetry(RpcException error) {
      if (hasSentCas && error.is(ErrorCode.PRECONDITION_FAILED)) {
        return true;
      }
      if (possiblyWritten != null && error.definite()) {
        throw unknownOutcome("its retry failed: " + error.getMessage());
      }
      return possiblyWritten != null && error.is(ErrorCode.TIMEOUT);
    }

    private RpcException unknownOutcome(String reason) {
      return new RpcException(
          ErrorCode.CRASH,
          "the update of " + key + " may have taken effect without a reply, and " + reason);
    }
  }

  /**
   * Retries an operation after every kind of failure until it succeeds, with the backoff of {@link
   * #repeat}. A failed attempt may have taken effect, so the operation must be safe to execute more
   * than once.
   *
   * <pre>{@code
   * kv.insist(() -> kv.write("owner", "n1")).thenRun(this::startServing);
   * }</pre>
   */
  public <T> CompletionStage<T> insist(Supplier<CompletionStage<T>> operation) {
    return repeat(operation, error -> true);
  }

  /**
   * Retries an operation until it succeeds or fails with an error that is not retryable. The delay
   * before each retry is random, with an upper bound that starts at 10 ms and doubles up to 1 s
   * (exponential backoff with full jitter).
   *
   * @param operation starts one attempt each time that it is called
   * @param isRetryable returns true for the errors after which to retry
   */
  public <T> CompletionStage<T> repeat(
      Supplier<CompletionStage<T>> operation, Predicate<RpcException> isRetryable) {
    CompletableFuture<T> result = new NonBlockingFuture<>();
    attempt(operation, isRetryable, INITIAL_BACKOFF, result);
    return result;
  }

  private <T> void attempt(
      Supplier<CompletionStage<T>> operation,
      Predicate<RpcException> isRetryable,
      Duration backoff,
      CompletableFuture<T> result) {
    operation
        .get()
        .whenComplete(
            (value, failure) -> {
              if (failure == null) {
                result.complete(value);
                return;
              }
              // The attempt's stage may be a plain future, which does not record its failure.
              SwallowedErrors.record(failure);
              Runnable retry = () -> attempt(operation, isRetryable, nextBackoff(backoff), result);
              failOnException(
                  result,
                  () -> {
                    RpcException error = RpcException.from(failure);
                    if (!isRetryable.test(error)) {
                      throw error;
                    }
                    scheduler.after(jitter(backoff), () -> failOnException(result, retry));
                  });
            });
  }

  /** Runs a step that has no caller, so that its exception reaches the owner of the result. */
  private static void failOnException(CompletableFuture<?> result, Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      result.completeExceptionally(e);
    }
  }

  /** Returns a uniformly random delay that is greater than zero and at most {@code backoff}. */
  private Duration jitter(Duration backoff) {
    return Duration.ofNanos(scheduler.random().nextLong(backoff.toNanos()) + 1);
  }

  private static Duration nextBackoff(Duration backoff) {
    return Collections.min(List.of(backoff.multipliedBy(2), MAX_BACKOFF));
  }

  private CompletionStage<Void> sendCas(
      Object key, Object from, Object to, boolean createIfNotExists) {
    Cas cas = new Cas(Json.of(key), Json.of(from), Json.of(to), createIfNotExists);
    return request(cas, CasOk.class).thenAccept(unused -> {});
  }

  private <R extends Record> CompletionStage<R> request(Record body, Class<R> replyType) {
    return onTimeout == OnTimeout.RESEND
        ? bus.requestUntilAnswered(service, body, replyType)
        : bus.request(service, body, replyType);
  }
}
