package dev.glomers.check.ladder;

import dev.glomers.history.Anomaly;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.NodeFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The ways in which learners make an ID. Only the random ones with few bits can collide. */
public enum IdHabits {
  DRAWS_BELOW_A_BILLION(request -> request.random().nextInt(1_000_000_000)),
  DRAWS_A_SIGNED_INT(request -> request.random().nextInt()),
  DRAWS_EIGHT_HEX_DIGITS(request -> "%08x".formatted(request.random().nextInt())),
  DRAWS_AN_INT_BEFORE_THE_NODE(request -> List.of(request.random().nextInt(), request.node())),
  DRAWS_AN_INT_AFTER_THE_NODE(request -> "n" + request.node() + "-" + request.random().nextInt()),
  DRAWS_SIX_LETTERS_OF_BASE_64(request -> base64(request.random()).substring(0, 6)),
  DRAWS_AFTER_THE_SECOND(request -> request.micros() / 1_000_000 + "-" + request.draw(100_000_000)),
  DRAWS_AFTER_THE_MILLISECOND(request -> request.micros() / 1000 + "-" + request.draw(100_000)),
  DRAWS_UNTIL_THE_ID_IS_NEW(
      request -> "n" + request.node() + "-" + request.drawUnused(100_000_000)),
  DRAWS_A_LONG(request -> request.random().nextLong()),
  DRAWS_A_UUID(request -> new UUID(request.random().nextLong(), request.random().nextLong()) + ""),
  COUNTS_AFTER_THE_NODE(request -> "n" + request.node() + "-" + request.count()),
  COUNTS_BEFORE_THE_NODE(request -> request.count() + "-n" + request.node()),
  COUNTS_IN_STEPS(Request::uniqueNumber),
  REVERSES_THE_BITS_OF_A_COUNTER(request -> Integer.reverse(request.uniqueNumber())),
  SCRAMBLES_A_COUNTER(request -> request.uniqueNumber() * 0x9E3779B1),
  READS_THE_CLOCK_AFTER_THE_NODE(request -> "n" + request.node() + "-" + request.micros()),
  READS_THE_CLOCK_BEFORE_THE_NODE(request -> request.micros() * 10 + request.node()),
  READS_THE_CLOCK_AND_DRAWS_AN_INT(
      request -> request.micros() / 1000 + "-" + request.random().nextInt());

  /** All that a node knows when it makes an ID. */
  private record Request(
      int node, long count, long micros, RandomGenerator random, Set<Integer> used) {
    int draw(int bound) {
      return random.nextInt(bound);
    }

    int drawUnused(int bound) {
      int drawn = draw(bound);
      return used.add(drawn) ? drawn : drawUnused(bound);
    }

    int uniqueNumber() {
      return (int) (3 * count + node);
    }
  }

  record Generate() {}

  record GenerateOk(Json id) {}

  @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
  private final Function<Request, Object> makeId;

  IdHabits(Function<Request, Object> makeId) {
    this.makeId = makeId;
  }

  /** Returns the anomaly that a check of part 2 explains for a habit, which is given in words. */
  public static Anomaly check(String words, Path directory) throws IOException {
    IdHabits habit = valueOf(words.toUpperCase(Locale.ROOT).replace(' ', '_'));
    return new FactoryNodes(habit.nodes(), /* capsRate= */ false).explainedAnomaly("2", directory);
  }

  NodeFactory nodes() {
    return node ->
        (cluster, on) -> {
          AtomicLong count = new AtomicLong();
          Set<Integer> used = new HashSet<>();
          on.request(
              Generate.class,
              unused -> {
                long micros =
                    ChronoUnit.MICROS.between(Instant.EPOCH, node.scheduler().wallClock());
                Request request =
                    new Request(
                        cluster.index(),
                        count.incrementAndGet(),
                        micros,
                        node.scheduler().random(),
                        used);
                return new GenerateOk(Json.of(makeId.apply(request)));
              });
        };
  }

  private static String base64(RandomGenerator random) {
    byte[] bytes = new byte[6];
    random.nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }
}
