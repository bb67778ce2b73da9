package dev.glomers.support.error;

import dev.glomers.support.installation.Packaging;

/** Tells the user what to do about a heap that is too small. */
public final class HeapAdvice {
  private HeapAdvice() {}

  /** Returns the remedy that follows the word "or", as in "make the test smaller, or ...". */
  public static String remedy() {
    // The native executable takes no option for its heap, which may fill most of the memory.
    return Packaging.isNative()
        ? "use a machine with more memory"
        : "enlarge the heap, as with JAVA_TOOL_OPTIONS=-Xmx8g";
  }
}
