package org.teavm.classlib.java.util.concurrent.atomic;

/**
 * The browser's {@link java.util.concurrent.atomic.AtomicReferenceArray}, which Jackson needs. A
 * plain array suffices, because the simulator has only one thread.
 */
public final class TAtomicReferenceArray {
  private final Object[] values;

  public TAtomicReferenceArray(int length) {
    values = new Object[length];
  }

  public Object get(int index) {
    return values[index];
  }

  public void set(int index, Object value) {
    values[index] = value;
  }

  public Object getAndSet(int index, Object value) {
    Object previous = values[index];
    values[index] = value;
    return previous;
  }
}
