package dev.glomers.guest.wasm.binary;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Writes the values of WebAssembly's binary format. The methods can be chained. */
public final class ByteOutput {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  /** Writes the lowest eight bits of each value. */
  public ByteOutput bytes(int... values) {
    for (int value : values) {
      out.write(value);
    }
    return this;
  }

  public ByteOutput bytes(byte[] bytes) {
    out.writeBytes(bytes);
    return this;
  }

  /** Writes an unsigned integer in the variable-length encoding LEB128. */
  public ByteOutput unsigned(int value) {
    int rest = value;
    while ((rest & ~0x7f) != 0) {
      out.write((rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    return bytes(rest);
  }

  /** Writes a signed integer in the variable-length encoding LEB128. */
  public ByteOutput signed(long value) {
    long rest = value;
    while (rest < -0x40 || rest >= 0x40) {
      out.write((int) (rest & 0x7f) | 0x80);
      rest >>= 7;
    }
    return bytes((int) (rest & 0x7f));
  }

  /** Writes the length of some bytes, and then the bytes. */
  ByteOutput sized(byte[] bytes) {
    return unsigned(bytes.length).bytes(bytes);
  }

  ByteOutput name(String name) {
    return sized(name.getBytes(StandardCharsets.UTF_8));
  }

  public byte[] toByteArray() {
    return out.toByteArray();
  }
}
