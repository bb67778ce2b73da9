package org.teavm.classlib.java.util.concurrent.locks;

/**
 * The browser's {@link java.util.concurrent.locks.ReentrantLock}, which Jackson needs. Locking does
 * nothing, because the simulator has only one thread.
 */
public final class TReentrantLock {
  public boolean tryLock() {
    return true;
  }

  public void lock() {}

  public void unlock() {}
}
