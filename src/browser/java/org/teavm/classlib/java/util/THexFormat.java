package org.teavm.classlib.java.util;

/** The browser's {@link java.util.HexFormat}, which only formats numbers as fixed-width digits. */
public final class THexFormat {
  public static THexFormat of() {
    return new THexFormat();
  }

  public String toHexDigits(long value) {
    return toHexDigits((int) (value >>> 32)) + toHexDigits((int) value);
  }

  public String toHexDigits(int value) {
    return toHexDigits((short) (value >>> 16)) + toHexDigits((short) value);
  }

  public String toHexDigits(short value) {
    // The extra high bit preserves leading zeros, and its digit is then removed.
    return Integer.toHexString(0x10000 | (value & 0xffff)).substring(1);
  }
}
