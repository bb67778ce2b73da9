package dev.glomers.workload.transaction;

import static dev.glomers.workload.transaction.TransactionAnomalies.FUTURE_READ;
import static dev.glomers.workload.transaction.TransactionAnomalies.G1A;
import static dev.glomers.workload.transaction.TransactionAnomalies.G1B;
import static dev.glomers.workload.transaction.TransactionAnomalies.NEVER_WRITTEN;

import dev.glomers.workload.Findings;
import dev.glomers.workload.transaction.ReadEvidence.AbortedRead;
import dev.glomers.workload.transaction.ReadEvidence.FutureRead;
import dev.glomers.workload.transaction.ReadEvidence.IntermediateRead;
import dev.glomers.workload.transaction.ReadEvidence.NeverWritten;

/**
 * Checks that each value that a read returned comes from a write that the read may see. In a list,
 * only the last element can be an intermediate write.
 */
public final class WriterCheck {
  private WriterCheck() {}

  /** Checks the read at {@code index} among the micro-operations of a committed transaction. */
  public static void check(
      Transactions transactions, Transaction reader, int index, Findings findings) {
    KeyAccess access = reader.accesses().get(index);
    Read read = new Read(reader.operation(), access);
    for (int value : access.values()) {
      Write write = transactions.writeOf(access.key(), value);
      if (write == null) {
        findings.add(NEVER_WRITTEN, new NeverWritten(read, value));
      } else if (write.writer().isAborted()) {
        findings.add(G1A, new AbortedRead(read, value, write.writer().operation()));
      } else if (write.writer().id() == reader.id() && comesAfter(write, index)) {
        // Elle looks for future reads only in lists.
        boolean missedByElle = reader.txn().datatype() == Datatype.REGISTER;
        findings.add(FUTURE_READ, missedByElle, new FutureRead(read, value));
      }
    }
    Write latest = transactions.writeOf(access.key(), access.value());
    if (latest != null && latest.isIntermediate() && latest.writer().id() != reader.id()) {
      findings.add(G1B, new IntermediateRead(read, latest.value(), latest.writer().operation()));
    }
  }

  /** Returns whether a write comes after the micro-operation at {@code index} of its writer. */
  private static boolean comesAfter(Write write, int index) {
    KeyAccess access = KeyAccess.write(write.key(), write.value());
    return write.writer().accesses().lastIndexOf(access) > index;
  }
}
