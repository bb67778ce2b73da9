package dev.glomers.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.injection.Injector;
import dev.glomers.part.DurableParts;
import dev.glomers.part.Part;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.wire.Codec;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.host.Messenger;
import dev.glomers.runtime.host.Node;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import dev.glomers.support.index.StartMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Recovers a node from each journal of each earlier release, on a virtual clock. {@code
 * ReleasedFilesIT} does the same with real processes.
 */
class ReleasedJournalsTest {
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(5);

  /** Caches the injector of each part, because reading a configuration is the slowest step. */
  private static final Map<String, Injector> INJECTORS = new ConcurrentHashMap<>();

  @TempDir Path directory;

  private long nowNanos;
  private final RealScheduler scheduler = new RealScheduler(() -> nowNanos);
  private final List<String> replies = new ArrayList<>();

  @ParameterizedTest
  @MethodSource("dev.glomers.node.ReleasedJournal#all")
  void recoveredNodeGivesTheRecordedReplies(ReleasedJournal sample) throws IOException {
    sample.copyTo(directory);
    Node node = start(DurableParts.get(sample.part()));
    for (String request : sample.requests()) {
      int replyCount = replies.size();
      Duration deadline = scheduler.now().plus(CLIENT_TIMEOUT);
      byte[] line = request.getBytes(UTF_8);
      node.receive(Codec.decode(line, 0, line.length), scheduler.now());
      while (replies.size() == replyCount && scheduler.now().compareTo(deadline) < 0) {
        runNextTimer();
      }
    }
    sample.assertExpected(replies);
  }

  private Node start(Part part) {
    Messenger messenger = new Messenger(scheduler, (dest, line, length) -> receive(line, length));
    Injector injector =
        INJECTORS.computeIfAbsent(
            part.name(), name -> Injector.ofNamedChallenge(part, List.of(), StartMode.current()));
    Storage storage = new ReadOnlyStorage(part.challenge());
    return new Node(
        injector.start(messenger, scheduler, () -> storage).challenge(),
        messenger,
        System.err::println);
  }

  private void receive(byte[] line, int length) {
    String message = new String(line, 0, length, UTF_8);
    if (ReleasedJournal.isReply(message)) {
      replies.add(message);
    }
  }

  private void runNextTimer() {
    nowNanos += Math.max(0, scheduler.nanosUntilNextTimer(CLIENT_TIMEOUT.toNanos()));
    Runnable task = scheduler.pollTimerDueBy(nowNanos);
    if (task != null) {
      task.run();
    }
  }

  /** Replays the journal as {@link FileStorage} does, but without a thread, and discards writes. */
  private final class ReadOnlyStorage implements Storage {
    private final String challenge;

    ReadOnlyStorage(String challenge) {
      this.challenge = challenge;
    }

    @Override
    public CompletionStage<Void> open(String node, Consumer<Json> replay) {
      try {
        new JournalFile(
            new Disk(), NodeFiles.synced(directory, node).journal(), challenge, replay, line -> {});
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return completeSoon();
    }

    @Override
    public CompletionStage<Void> append(List<?> records) {
      return completeSoon();
    }

    @Override
    public CompletionStage<Void> replace(List<?> records) {
      return completeSoon();
    }

    private CompletionStage<Void> completeSoon() {
      CompletableFuture<Void> done = new NonBlockingFuture<>();
      scheduler.after(Duration.ZERO, () -> done.complete(null));
      return done;
    }
  }
}
