package dev.glomers.output.store;

import static us.bpsm.edn.Keyword.newKeyword;

import dev.glomers.history.History;
import dev.glomers.history.JepsenForm;
import dev.glomers.history.Operation;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import us.bpsm.edn.Keyword;
import us.bpsm.edn.printer.Printer;
import us.bpsm.edn.printer.Printers;

/**
 * Exports the client operations of a run as a Jepsen history, so that Elle, Knossos and Jepsen's
 * other checkers can analyze the run. The format is EDN, with one invocation or completion per
 * line. The export omits the faults, and also the extra operations that only this project's clients
 * perform and Maelstrom's clients do not.
 *
 * @see <a href="https://github.com/jepsen-io/history">jepsen.history</a>
 */
public final class JepsenHistory {
  private JepsenHistory() {}

  /** Writes the invocations and completions of a history, in the order in which they happened. */
  public static void write(History history, Appendable out) {
    Printer printer = Printers.newPrinter(out);
    entries(history).forEach(entry -> printer.printValue(entry).append('\n'));
  }

  /**
   * The invocation or the completion of an operation.
   *
   * @param position the index of this event among all invocations and completions of the run
   */
  private record Event(int position, Operation operation) {
    boolean isInvocation() {
      return position == operation.invocation();
    }
  }

  /** Returns the invocations and completions as EDN maps, in the order in which they happened. */
  static Stream<Map<Keyword, ?>> entries(History history) {
    List<Event> events = new ArrayList<>();
    for (Operation operation : history.operations()) {
      if (operation.isOfMaelstrom()) {
        events.add(new Event(operation.invocation(), operation));
        if (operation.hasEnded()) {
          events.add(new Event(operation.completion(), operation));
        }
      }
    }
    events.sort(Comparator.comparingInt(Event::position));
    return IntStream.range(0, events.size()).mapToObj(index -> toEntry(index, events.get(index)));
  }

  private static Map<Keyword, ?> toEntry(int index, Event event) {
    Operation operation = event.operation();
    JepsenForm form = (JepsenForm) operation.request();
    Object result = event.isInvocation() ? null : operation.result();
    Map<Keyword, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put(newKeyword("index"), index);
    fields.put(
        newKeyword("time"),
        event.isInvocation() ? operation.invokedAtNanos() : operation.completedAtNanos());
    fields.put(
        newKeyword("type"), toKeyword(event.isInvocation() ? "invoke" : operation.outcome()));
    fields.put(newKeyword("process"), operation.process());
    fields.put(newKeyword("f"), toKeyword(operation.name()));
    fields.put(
        newKeyword("value"),
        result == null ? form.invocationValue() : form.completionValue(result));
    form.attributes(operation.isFinal())
        .forEach((name, value) -> fields.put(newKeyword(name), value));
    Object error = event.isInvocation() || operation.isCrash() ? null : errorValue(operation);
    if (error != null) {
      fields.put(newKeyword("error"), error);
    }
    return fields;
  }

  /**
   * Returns the value of the field {@code :error}: {@code :net-timeout} for a timeout, the error's
   * name and text for an error reply, a string for any other failure, and null if there is no
   * failure.
   */
  private static @Nullable Object errorValue(Operation operation) {
    Throwable failure = operation.failure();
    if (failure instanceof RpcException rpc) {
      if (operation.timedOut()) {
        return newKeyword("net-timeout");
      }
      Keyword errorName =
          ErrorCode.of(rpc.code()).map(JepsenHistory::toKeyword).orElse(newKeyword("unknown"));
      return List.of(errorName, String.valueOf(rpc.getMessage()));
    }
    return failure == null ? null : "indeterminate: " + failure.getMessage();
  }

  /**
   * Converts a name or an enum constant to an EDN keyword: {@code TXN_CONFLICT} becomes {@code
   * :txn-conflict}.
   */
  private static Keyword toKeyword(Object name) {
    return newKeyword(name.toString().toLowerCase(Locale.ROOT).replace('_', '-'));
  }
}
