package org.teavm.classlib.java.util.concurrent.locks;

/** For Jackson; the simulator has one thread. */
public final class TReentrantLock {
  public boolean tryLock() {
    return true;
  }

  public void lock() {}

  public void unlock() {}
}
