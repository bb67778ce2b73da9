package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.kafka.Digest.Append;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.Poll;
import dev.glomers.simulation.workload.kafka.Log.Place;
import dev.glomers.simulation.workload.kafka.Polled.Entries;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * What clients were told of the logs, and who was told it.
 *
 * @param polls the replies to all polls that showed messages, including those whose commit failed
 * @param logs the logs by key, according to all replies
 * @param official the same, according to those that stand in Jepsen's history
 */
record Evidence(
    History history, Digest digest, List<Polled> polls, List<Log> logs, List<Log> official) {
  static Evidence of(History history, List<Polled> polls) {
    Digest digest = new Digest(history);
    List<Append> sends = digest.appends;
    IntStream sent = sends.stream().mapToInt(Append::key);
    IntStream polled = polls.stream().flatMap(poll -> poll.logs().stream()).mapToInt(Entries::key);
    int keys = IntStream.concat(sent, polled).map(key -> key + 1).max().orElse(0);
    List<Polled> officialPolls =
        digest.consuming.stream()
            .filter(each -> each.request() instanceof Poll && each.isOfMaelstrom())
            .map(poll -> poll.result(Polled.class))
            .filter(poll -> !poll.logs().isEmpty())
            .toList();
    List<Log> logs = Log.assemble(keys, sends, polls);
    boolean isWhole = officialPolls.size() == polls.size();
    return new Evidence(
        history, digest, polls, logs, isWhole ? logs : Log.assemble(keys, sends, officialPolls));
  }

  /** A message, its offset, and the operation that shows it. */
  String describe(int key, Place place) {
    return "message %d at offset %d (%s)"
        .formatted(
            place.message(),
            place.offset(),
            sender(key, place).or(() -> reader(key, place)).orElse("unknown"));
  }

  String describe(int key, Place one, Place other) {
    return describe(key, one) + "; " + describe(key, other);
  }

  private Optional<String> sender(int key, Place place) {
    return logs.get(key).sendOf(place).map(Operation::toString);
  }

  private Optional<String> reader(int key, Place place) {
    for (Polled poll : polls) {
      for (Entries log : poll.logs()) {
        if (log.key() == key && log.places().contains(place)) {
          return Optional.of(time(poll) + poll.brief(log));
        }
      }
    }
    return Optional.empty();
  }

  /** When a poll began, if its commit succeeded. */
  private String time(Polled poll) {
    return withResult(poll).map(by -> "%.3f s: ".formatted(by.invokedAtNanos() / 1e9)).orElse("");
  }

  /** Who was given an answer about committed offsets, and when; without its many keys. */
  String describe(CommittedOffsets.Answer answer) {
    String words = "%.3f s: process %d at %s listed committed offsets";
    return withResult(answer)
        .map(by -> words.formatted(by.invokedAtNanos() / 1e9, by.process(), by.node()))
        .orElse("unknown");
  }

  /** The last successful one of some polls. */
  Optional<Operation> lastPoll(Predicate<Operation> which) {
    List<Operation> all = history.operations();
    return IntStream.iterate(all.size() - 1, i -> i >= 0, i -> i - 1)
        .mapToObj(all::get)
        .filter(each -> each.result() instanceof Polled && which.test(each))
        .findFirst();
  }

  private Optional<Operation> withResult(Object result) {
    return history.operations().stream().filter(each -> each.result() == result).findFirst();
  }
}
