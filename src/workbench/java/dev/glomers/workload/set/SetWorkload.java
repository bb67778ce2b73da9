package dev.glomers.workload.set;

import dev.glomers.history.Outcome;
import dev.glomers.protocol.RpcException;
import dev.glomers.workload.WorkloadContext;

/**
 * Maelstrom's {@code g-set} workload, a grow-only set. Every node must eventually return all added
 * elements from its reads, and must never return any other element.
 */
public final class SetWorkload extends GrowOnlySetWorkload {
  public SetWorkload(WorkloadContext context) {
    super(context, Add::new, AddOk.class, new Read(), "value");
  }

  record Add(int element) implements AddRequest {}

  record AddOk() {}

  record Read() implements ReadRequest {}

  /** Records every failure as indeterminate, even a definite error, as Maelstrom's client does. */
  @Override
  public Outcome outcomeOfFailure(Record operation, RpcException failure) {
    return Outcome.INFO;
  }
}
